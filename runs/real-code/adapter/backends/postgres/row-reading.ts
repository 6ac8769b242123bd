/** Reads a row as a lock, by comparing its values in several holds and after their releases. */

import { storedDate, storedDateMs } from '#sim'
import { roundestIn } from '../../takeover.ts'
import type { LocalZone } from './local-dates.ts'
import type { SeenHold, SeenRow, TableShape } from './postgres-holds.ts'
import type { RowChoice, RowMark, RowRule, RowValues } from './postgres-rows.ts'

/** A row in one hold. */
export interface RowInHold extends SeenRow {
  readonly hold: SeenHold
  /** Its values after the release; undefined if that has deleted it. */
  readonly after: RowValues | undefined
}

/** The same row in each hold. */
type Samples<Row = RowInHold> = readonly [Row, ...Row[]]

/** A column with a date that `acquire` has written. */
interface DateColumn {
  readonly name: string
  /** 1, or 1,000 if it counts seconds. */
  readonly unitMs: number
  /** How far in the future the date was when it was computed; 0 for the time of the request. */
  readonly aheadMs: number
  /** Whether it was no longer in the future after the release. */
  readonly isEnded: boolean
  /** Whether it has a local time, and of which zone unless that is UTC. */
  readonly isLocal: boolean
  readonly zone: LocalZone | undefined
}

/** A row as a lock, before its lease is known. */
export interface RowReading {
  readonly rule: RowRule
  /** Dates that its lease may depend on: one in the future, or those of the request. */
  readonly dates: readonly DateColumn[]
  /** Whether only its date shows that it is free. */
  readonly needsDate: boolean
  /** Whether it still looked like a held lock after the release. */
  readonly isLeft: boolean
}

const isConstant = (values: readonly unknown[]): boolean => new Set(values).size === 1

/** Unique columns whose values a client chooses. A generated number depends on who came first. */
const keysOf = ({ keys, columns }: TableShape): readonly (readonly string[])[] =>
  keys.map((key) => key.filter((name) => !columns.some((one) => one.name === name && one.isSerial)))

/** Of the rows of a table in another hold, the one that has the most unique values in common with this row. */
export const counterpartOf = <Row extends SeenRow>(
  { table, columns }: SeenRow,
  rows: readonly Row[],
): Row | undefined => {
  const likeness = (row: Row): number =>
    table.keys.flat().filter((name) => row.columns[name] === columns[name]).length
  return rows
    .filter((row) => row.table.name === table.name)
    .toSorted((one, other) => likeness(other) - likeness(one))[0]
}

/** Identifies a row by the unique columns that are the same in all holds: a whole key if there is one, or else a part of one. */
export const choiceOf = (samples: Samples<SeenRow>): RowChoice => {
  const [{ table, columns }] = samples
  const isStable = (name: string): boolean =>
    name in columns && isConstant(samples.map((row) => row.columns[name]))
  const keys = keysOf(table).filter((key) => key.some(isStable))
  const names = (keys.find((key) => key.every(isStable)) ?? keys[0] ?? []).filter(isStable)
  const identity = Object.entries(columns).filter(([name]) => names.includes(name))
  return { table: table.name, identity: Object.fromEntries(identity) }
}

const SECOND_MS = 1_000
/** A greater number is no date, and a later date means "for ever". */
const AHEAD_MAX_MS = 366 * 86_400_000
/** A date is computed at most this long before it is written: the client may have to connect first. */
const UNDER_WAY_MS = 50

const isZoneless = ({ columns }: TableShape, name: string): boolean =>
  columns.some((column) => column.name === name && column.type === 'timestamp')

const dateInZone = (
  { table, columns, hold, after }: RowInHold,
  name: string,
  zone: LocalZone | undefined,
): DateColumn | undefined => {
  const value = storedDate(columns[name])
  if (value === undefined) return undefined
  const writtenMs = hold.writtenMs(table.name, name, columns[name]) ?? 0
  if (writtenMs < hold.askedMs) return undefined
  const { offsetMs = 0 } = zone ?? {}
  const isLocal = offsetMs !== 0 || (isZoneless(table, name) && hold.localDates.sent.has(value))
  for (const unitMs of [1, SECOND_MS]) {
    const leftMs = storedDateMs(value, unitMs) - offsetMs - writtenMs
    // A number of seconds may have been rounded in either direction.
    const [fromMs, toMs] = [leftMs - unitMs + 1, leftMs + unitMs + UNDER_WAY_MS]
    if (toMs < hold.askedMs - writtenMs || fromMs > AHEAD_MAX_MS) continue
    const aheadMs = fromMs <= 0 ? 0 : roundestIn(Math.max(fromMs, leftMs - UNDER_WAY_MS), toMs)
    const isEnded = !(storedDateMs(after?.[name], unitMs) - offsetMs > (hold.released?.dateMs ?? 0))
    return { name, unitMs, aheadMs, isEnded, isLocal, zone }
  }
  return undefined
}

/** A time without a zone is read in the one that makes it the nearest. */
const dateIn = (row: RowInHold, name: string): DateColumn | undefined =>
  [undefined, ...(isZoneless(row.table, name) ? row.hold.localDates.zones : [])]
    .flatMap((zone) => dateInZone(row, name, zone) ?? [])
    .toSorted((one, other) => one.aheadMs - other.aheadMs)[0]

const LEASE_NAME = /expir|until|lease|ttl|deadline|timeout/i

/** Of several dates in the future, the lease is one that the release ends, is named like one, or comes first. */
const leaseDates = (dates: readonly DateColumn[]): readonly DateColumn[] => {
  const rank = ({ name, isEnded }: DateColumn): number =>
    2 * Number(isEnded) + Number(LEASE_NAME.test(name))
  const [future] = dates
    .filter(({ aheadMs }) => aheadMs > 0)
    .toSorted((one, other) => rank(other) - rank(one) || one.aheadMs - other.aheadMs)
  return future
    ? [future]
    : dates.filter(({ unitMs, zone }) => unitMs === dates[0]?.unitMs && zone === dates[0].zone)
}

/** The rule for a column that each release changes in the same way. */
const markIn = (samples: Samples, { name: column, type }: TableShape['columns'][number]) => {
  const held = samples.map(({ columns }) => columns[column])
  const free = samples.map(({ after }) => after?.[column])
  if (held.some((value) => free.includes(value))) return []
  const mark = { column, isBoolean: type === 'bool' }
  // A status has more than two words, but a counter may grow.
  const isStatus = typeof held[0] === 'string' && free[0] !== undefined && free[0] !== ''
  if (isConstant(held) && (isStatus || held[0] === undefined)) {
    return [{ ...mark, value: held[0], isEqual: true }]
  }
  return isConstant(free) ? [{ ...mark, value: free[0], isEqual: false }] : []
}

/** @param field the column that the module names as the lock, if any */
export const readRow = (samples: Samples, field: string | undefined): RowReading => {
  const [first] = samples
  const { columns } = first.table
  const written = columns
    .filter(({ name }) => samples.every((row) => dateIn(row, name) !== undefined))
    .flatMap(({ name }) => dateIn(first, name) ?? [])
  // Beside a column for dates, a text with the time of the request is an owner.
  const isText = ({ name }: DateColumn): boolean => typeof first.columns[name] === 'string'
  const allDates = written.filter(
    (date) => !isText(date) || date.aheadMs > 0 || date.name === field || written.every(isText),
  )
  const isDate = (column: string): boolean => allDates.some(({ name }) => name === column)
  const named = allDates.filter(({ name }) => name === field)
  const dates = named.length > 0 ? named : leaseDates(allDates)
  // A flag, then an owner, then a date, then a column that only the release fills.
  const rank = ({ column, value, isEqual }: RowMark): number =>
    column === field ? -1 : isDate(column) ? 2 : value !== undefined ? 0 : isEqual ? 3 : 1
  const isDeleted = first.after === undefined
  const [mark] = isDeleted
    ? []
    : columns.flatMap((one) => markIn(samples, one)).toSorted((a, b) => rank(a) - rank(b))
  const varying = columns
    .map(({ name }) => name)
    .filter((name) => !isDate(name) && !isConstant(samples.map((row) => row.columns[name])))
  // A number may also count the attempts of others.
  const texts = varying.filter((name) => typeof first.columns[name] === 'string')
  const owners = texts.length > 0 ? texts : varying
  const isEnded = dates.some((date) => date.aheadMs > 0 && date.isEnded)
  return {
    rule: { ...choiceOf(samples), mark, lease: undefined, owners },
    dates,
    needsDate: !isDeleted && mark === undefined,
    isLeft: !isDeleted && mark === undefined && !isEnded,
  }
}
