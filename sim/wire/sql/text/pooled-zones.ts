/** PgBouncer remembers the time zone of each client, and sets it on the backend that the client gets (config.md, track_extra_parameters). */

import type { Running } from './backend.ts'
import { settingOf } from './settings.ts'

export const restoreZone = (running: Running): void => {
  const { state, session, backend, request } = running
  if (state.pool === undefined || session.transaction !== 'none') return
  const timezone = state.pool.zones.get(request.connection) ?? 'UTC'
  if (timezone === settingOf(running, 'timezone')) return
  backend.settled = { ...backend.settled, timezone }
  backend.revocable = { ...backend.revocable, settings: backend.settled }
}

export const rememberZone = (running: Running): void =>
  void running.state.pool?.zones.set(running.request.connection, settingOf(running, 'timezone'))
