/** Rows that contain an expiry time: when the checkers have to read again because the server's clock has passed one. */

import { rowsWhere } from './history.ts'
import type { SqlState, Version } from './memory.ts'
import { storedDateMs } from './stored-dates.ts'
import type { Columns } from './values.ts'

/** The names in each value of `expiryColumn`. */
const names = new Map<string, readonly string[]>([['none', []]])

const columnsOf = ({ options: { expiryColumn } }: SqlState): readonly string[] => {
  const known = names.get(expiryColumn) ?? expiryColumn.split(',')
  names.set(expiryColumn, known)
  return known
}

/** When a row expires, on the wall clock; undefined if it has no such time. */
const timeOf = (state: SqlState, columns: Columns): number | undefined => {
  const { expiryUnitMs, expiryAfterMs, epochMs } = state.options
  let latest = -Infinity
  for (const name of columnsOf(state)) {
    const dateMs = storedDateMs(columns[name], expiryUnitMs)
    if (dateMs > latest) latest = dateMs
  }
  return latest === -Infinity ? undefined : latest + expiryAfterMs - epochMs
}

const hasExpiry = ({ options: { expiryTable } }: SqlState, table: string): boolean =>
  expiryTable === '' || expiryTable === table

/** When a row of this table expires, on the wall clock; undefined if it does not. */
export const rowExpiryMs = (state: SqlState, table: string, columns: Columns): number | undefined =>
  hasExpiry(state, table) ? timeOf(state, columns) : undefined

/** The rows of the option `tables` belong to no hold, and there may be thousands. */
const isOfClient = ({ origin }: Version): boolean => origin.client !== 'tables'

const isWrittenFor = ({ origin, writers = {} }: Version, hold: string): boolean =>
  origin.hold === hold || Object.values(writers).some((writer) => writer.origin.hold === hold)

/** The expiry time of the row that a hold has written, on the wall clock; undefined if it has none. */
export const expiryOf = (state: SqlState, hold: string): number | undefined => {
  if (state.options.expiryColumn === 'none') return undefined
  for (const table of state.tables.values()) {
    if (!hasExpiry(state, table.name)) continue
    for (const version of rowsWhere(table, isOfClient).values()) {
      const time = isWrittenFor(version, hold) ? timeOf(state, version.columns) : undefined
      if (time !== undefined) return time
    }
  }
  return undefined
}

/** The next expiry time of a row that the checkers have not seen pass, on the wall clock. */
export const nextExpiryMs = (state: SqlState): number => {
  let nextMs = Infinity
  if (state.options.expiryColumn === 'none') return nextMs
  for (const table of state.tables.values()) {
    if (!hasExpiry(state, table.name)) continue
    for (const { columns } of rowsWhere(table, isOfClient).values()) {
      const time = timeOf(state, columns) ?? Infinity
      if (time > state.expiredUpToMs && time < nextMs) nextMs = time
    }
  }
  return nextMs
}

/** Whether the wall clock has passed the expiry time of a row since the checkers last read. */
export const expiredOnes = (state: SqlState): boolean => {
  const wallMs = state.wallMs()
  const passed = nextExpiryMs(state) <= wallMs
  state.expiredUpToMs = wallMs
  return passed
}

/** Whether a change of this column only moves a lease that is still running, so that the row keeps its holder. */
export const isRenewal = (
  state: SqlState,
  table: string,
  column: string,
  before: Columns,
): boolean =>
  state.options.expiryRenewedFor === 'holder' &&
  hasExpiry(state, table) &&
  columnsOf(state).includes(column) &&
  (timeOf(state, before) ?? -Infinity) > state.wallMs()
