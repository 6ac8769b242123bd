/** A row of PostgreSQL as the place of a lock: locked by a transaction, or held for as long as its columns say so. */

import { inMs } from '#checkers'
import { storedDateMs } from '#sim'
import type { Origin } from '#sim'
import { isClient } from '../../../../engine/plan/lock-setup.ts'
import { EPOCH_MS } from '../../../node/node-process.ts'
import { databasePlace } from './postgres-places.ts'
import type { Database } from './postgres-places.ts'
import type { LockPlace } from '../backend.ts'

/** A committed row. */
export type RowVersion = NonNullable<ReturnType<Database['row']>>

/** The values of a row. NULL is missing. */
export type RowValues = RowVersion['columns']

/** The rows of a table that have certain values; without any, all of them. */
export interface RowChoice {
  readonly table: string
  readonly identity: RowValues
}

/** A column that has a certain value while the lock is held, or any other than a certain one. */
export interface RowMark {
  readonly column: string
  readonly value: RowValues[string] | undefined
  readonly isEqual: boolean
  readonly isBoolean: boolean
}

/** The lease ends `afterMs` after the latest date in these columns. */
interface RowLease {
  readonly columns: readonly string[]
  /** 1, or 1,000 if they count seconds. */
  readonly unitMs: number
  readonly afterMs: number
  /** How far their local times are ahead of UTC. */
  readonly offsetMs: number
}

/** When a committed row is a held lock, and whose. */
export interface RowRule extends RowChoice {
  readonly mark: RowMark | undefined
  readonly lease: RowLease | undefined
  /** Columns with another value for each holder. */
  readonly owners: readonly string[]
}

const literal = (value: RowMark['value']): string =>
  typeof value === 'string' ? `'${value}'` : String(value)

export const nameOf = ({ table, identity }: RowChoice): string => {
  const values = Object.entries(identity).map((entry) => entry.join('='))
  return `${table}[${values.join(',') || '*'}]`
}

export const rowText = ({ table, identity }: RowChoice): string => {
  const values = Object.entries(identity).map(([name, value]) => `${name} = ${literal(value)}`)
  return values.length === 0
    ? `any row of ${table}`
    : `the row of ${table} with ${values.join(' and ')}`
}

const markText = ({ column, value, isEqual, isBoolean }: RowMark): string => {
  if (value === undefined) return `${column} is ${isEqual ? 'null' : 'set'}`
  if (isBoolean) return `${column} is ${String((value === 1) === isEqual)}`
  return `${column} is ${isEqual ? '' : 'not '}${literal(value)}`
}

const leaseText = ({ columns, afterMs }: RowLease): string =>
  `${columns.join(' or ')} is ${afterMs === 0 ? 'in the future' : `less than ${inMs(afterMs)} ago`}`

const ruleText = (rule: RowRule): string => {
  const { mark, lease } = rule
  const conditions = [
    ...(mark === undefined || lease?.columns.includes(mark.column) ? [] : [markText(mark)]),
    ...(lease === undefined ? [] : [leaseText(lease)]),
  ]
  return `${rowText(rule)}${conditions.length === 0 ? '' : ` (while ${conditions.join(' and ')})`}`
}

export const matcherOf = ({ identity }: RowChoice) => {
  const wanted = Object.entries(identity)
  return (columns: RowValues): boolean => wanted.every(([name, value]) => columns[name] === value)
}

const widening = <Choice extends RowChoice>(choice: Choice, placeOf: (one: Choice) => LockPlace) =>
  Object.keys(choice.identity).length === 0
    ? {}
    : { widened: () => placeOf({ ...choice, identity: {} }) }

/** A row that an open transaction has locked, changed or inserted. */
export const lockedRowPlace = (choice: RowChoice): LockPlace => {
  const isChosen = matcherOf(choice)
  const text = `a transaction's lock on ${rowText(choice)}`
  return databasePlace(
    { name: nameOf(choice), text, ...widening(choice, lockedRowPlace) },
    (data) =>
      data
        .lockedRows(choice.table)
        .filter(({ columns }) => isChosen(columns))
        .map(({ origin }) => origin),
  )
}

const isHeld = ({ mark, lease }: RowRule, columns: RowValues, dateMs: number): boolean =>
  (mark === undefined || (columns[mark.column] === mark.value) === mark.isEqual) &&
  (lease === undefined ||
    lease.columns.some(
      (name) => storedDateMs(columns[name], lease.unitMs) + lease.afterMs - lease.offsetMs > dateMs,
    ))

/** The request that last changed one of these columns; without any, the one that wrote the row. */
const writerOf = ({ writers, origin }: RowVersion, columns: readonly string[]): Origin => {
  let last = { origin, order: -Infinity }
  for (const name of columns) {
    const writer = writers?.[name]
    if (writer !== undefined && writer.order > last.order) last = writer
  }
  return last.origin
}

const expiryOptions = ({ table, lease, owners }: RowRule) =>
  lease === undefined
    ? {}
    : {
        options: {
          expiryTable: table,
          expiryColumn: lease.columns.join(','),
          expiryUnitMs: lease.unitMs,
          expiryAfterMs: lease.afterMs - lease.offsetMs,
          // Without an owner in the row, nothing else shows that a client with a fast clock has taken it over.
          expiryRenewedFor: owners.length > 0 ? 'holder' : 'sender',
        },
      }

/** A committed row. Its holder is the client that last made it a held lock, or wrote an owner into it. */
export const rowPlace = (rule: RowRule): LockPlace => {
  const { table, mark, lease, owners } = rule
  const isChosen = matcherOf(rule)
  const mayBeHeld = ({ origin, columns }: RowVersion): boolean =>
    isClient(origin.client) && isChosen(columns)
  const deciding = [...owners, ...(mark ? [mark.column] : []), ...(lease?.columns ?? [])]
  const words = { name: nameOf(rule), text: ruleText(rule), ...expiryOptions(rule) }
  const writersOf = (isValid: boolean) => (data: Database) => {
    const holders: Origin[] = []
    const dateMs = EPOCH_MS + data.wallMs
    for (const row of data.rows(table, mayBeHeld).values()) {
      if (isHeld(rule, row.columns, dateMs) !== isValid) continue
      if (!isValid && !isHeld(rule, row.columns, -Infinity)) continue
      const writer = writerOf(row, deciding)
      if (isClient(writer.client)) holders.push(writer)
    }
    return holders
  }
  const over = databasePlace(words, writersOf(false))
  return {
    ...databasePlace({ ...words, ...widening(rule, rowPlace) }, writersOf(true)),
    expired: (views) => over.holders(views),
  }
}
