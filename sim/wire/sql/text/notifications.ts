/** LISTEN and NOTIFY (src/backend/commands/async.c). Both take effect at the commit. */

import { toBytes } from '../../../services/utf8.ts'
import { backendIn } from './backend.ts'
import type { Deferred, Running } from './backend.ts'
import { raise } from './errors.ts'
import { pushTo } from '../../../services/sql/idle.ts'

const CHANNEL_MAX = 63
const PAYLOAD_MAX = 7_999

export const defer = ({ backend }: Running, action: Deferred): void => {
  backend.revocable = { ...backend.revocable, deferred: [...backend.revocable.deferred, action] }
}

/** Equal notifications of one transaction are sent once. */
export const notify = (running: Running, channel: string, payload: string): void => {
  if (channel === '') raise('22023', 'channel name cannot be empty')
  if (toBytes(channel).length > CHANNEL_MAX) raise('22023', 'channel name too long')
  if (toBytes(payload).length > PAYLOAD_MAX) raise('22023', 'payload string too long')
  const isKnown = running.backend.revocable.deferred.some(
    (each) => each.kind === 'notify' && each.channel === channel && each.payload === payload,
  )
  if (!isKnown) defer(running, { kind: 'notify', channel, payload })
}

/** Carries out what a transaction has deferred. A session gets its notifications only between transactions. */
export const commitDeferred = ({ state, backend }: Running): void => {
  const { channels, pid, revocable } = backend
  for (const action of revocable.deferred) {
    if (action.kind !== 'listen' && action.kind !== 'unlisten') continue
    const { kind, channel } = action
    if (channel === undefined) channels.clear()
    else if (kind === 'listen') channels.add(channel)
    else channels.delete(channel)
  }
  for (const action of revocable.deferred) {
    if (action.kind !== 'notify') continue
    const { channel, payload } = action
    const answer = { type: 'notification', pid, channel, payload } as const
    for (const session of state.sessions.values()) {
      const listener = backendIn(session)
      if (listener === undefined || listener.channels.size === 0) continue
      const isIdle = session.transaction === 'none' && session.execution === undefined
      if (!isIdle) listener.notifications.push(answer)
      else if (listener.channels.has(channel)) pushTo(state, session, answer)
    }
  }
}
