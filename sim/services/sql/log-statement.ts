/** Reports to the log of a run which rows a statement writes, and for whom it waits. */

import type { StoredValue } from '../server-log.ts'
import { blockersOf } from './deadlocks.ts'
import type { Session, SqlState, Version } from './memory.ts'

/** `key` is the key of the row in a model, and else the columns that identify it. */
export const logRow = (
  { state, session }: { readonly state: SqlState; readonly session: Session },
  table: string,
  key: string | readonly string[],
  before: Version | undefined,
  after: Version | undefined,
): void => {
  if (state.serverLog === undefined) return
  const keyColumns = typeof key === 'string' ? [] : key
  const stored = (version: Version | undefined): StoredValue | undefined =>
    version && {
      writer: version.origin,
      values: Object.fromEntries(
        Object.entries(version.columns)
          .filter(([name]) => !keyColumns.includes(name))
          .map(([name, value]) => [name, String(value)]),
      ),
    }
  const { columns, row } = (before ?? after) as Version
  const name = typeof key === 'string' ? key : key.map((one) => columns[one]).join() || row
  state.serverLog.accessed(session.request?.number, {
    key: `${table}(${name})`,
    table,
    before: stored(before),
    after: stored(after),
    hasWritten: true,
  })
}

export const logWaits = ({ serverLog, waits }: SqlState): void => {
  if (serverLog === undefined) return
  for (const { session } of waits) {
    const blockers = blockersOf(session).map((one) => (one.user ?? one).connection)
    serverLog.waits(session.request?.number, blockers)
  }
}
