/** Finds what may be the lock in PostgreSQL, in runs without faults. */

import { runCalm } from '../../calm-run.ts'
import { EPOCH_MS } from '../../../node/node-process.ts'
import type { Declared } from '../../module-exports.ts'
import type { RealLock } from '../../real-lock.ts'
import { watchHolds } from './postgres-holds.ts'
import type { DatabaseState, SeenHold, SeenRow } from './postgres-holds.ts'
import { postgresPermitSources } from './postgres-permits.ts'
import { lockedRowPlace, rowPlace } from './postgres-rows.ts'
import { advisoryPlace, tablePlace } from './postgres-places.ts'
import type { CandidateWatch, LockPlace, PlaceCandidate } from '../backend.ts'
import { withLease } from './row-lease.ts'
import { choiceOf, counterpartOf, readRow } from './row-reading.ts'
import type { RowInHold } from './row-reading.ts'

const LOCK_NAME = /lock|lease|mutex/i
/** The second client starts this long after the first one is done. */
const BETWEEN_MS = 1_000

type Holds = readonly [SeenHold, ...SeenHold[]]

/** The row of the first hold, followed by the same row in the others. */
const samplesOf = <Row extends SeenRow>(
  row: Row,
  [, ...others]: Holds,
  rowsIn: (hold: SeenHold) => readonly Row[],
): readonly [Row, ...Row[]] => [
  row,
  ...others.flatMap((hold) => counterpartOf(row, rowsIn(hold)) ?? []),
]

/** Locks of a session or a transaction. They have no lease. */
const sessionCandidates = (lock: RealLock, holds: Holds): readonly PlaceCandidate[] => {
  const [{ granted, released }] = holds
  const candidate = (place: LockPlace, isLeft: boolean | undefined): PlaceCandidate => ({
    name: place.name,
    isLeft: isLeft === true,
    isNamedLock: LOCK_NAME.test(place.name.replace(/\[.*/s, '')),
    expires: false,
    choose: () => ({ place, leaseMs: Infinity, endpoints: lock.endpoints }),
  })
  return [
    ...granted.advisory.map((name) =>
      candidate(advisoryPlace(name), released?.advisory.includes(name)),
    ),
    ...granted.lockedTables.map((name) =>
      candidate(tablePlace(name), released?.lockedTables.includes(name)),
    ),
    ...granted.lockedRows
      .filter(({ table }) => !granted.lockedTables.includes(table.name))
      .map((row) =>
        candidate(
          lockedRowPlace(choiceOf(samplesOf(row, holds, (hold) => hold.granted.lockedRows))),
          released?.lockedRows.some(({ table }) => table.name === row.table.name),
        ),
      ),
  ]
}

/** The rows that clients have written since the previous hold, the newest first: a table may have a row for each hold. */
const rowsIn = (hold: SeenHold, previous: SeenHold | undefined): readonly RowInHold[] => {
  const old = new Set(previous?.released?.rows.map(({ version }) => version))
  const after = new Map(hold.released?.rows.map(({ version }) => [version.row, version.columns]))
  return hold.granted.rows
    .filter(({ version }) => !old.has(version))
    .map((row) => ({ ...row, hold, after: after.get(row.version.row) }))
    .toReversed()
}

const rowCandidates = (
  lock: RealLock,
  holds: Holds,
  { field, leaseMs }: Declared,
): readonly PlaceCandidate[] => {
  const [first] = holds
  const rows = new Map(holds.map((hold, at) => [hold, rowsIn(hold, holds[at - 1])]))
  const rowsOf = (hold: SeenHold): readonly RowInHold[] => rows.get(hold) ?? []
  const grantMs = first.granted.dateMs - EPOCH_MS
  return rowsOf(first)
    .toReversed()
    .map((row) => {
      const reading = readRow(samplesOf(row, holds, rowsOf), field)
      return {
        name: rowPlace(reading.rule).name,
        isLeft: reading.isLeft,
        isNamedLock: LOCK_NAME.test(row.table.name),
        expires: reading.dates.some(({ aheadMs }) => aheadMs > 0),
        choose: () => ({
          ...withLease(lock, reading, grantMs, leaseMs),
          endpoints: lock.endpoints,
        }),
      }
    })
}

/** Holds of two clients with other random values, which show what differs from hold to hold. */
const furtherHolds = (lock: RealLock, { released, granted }: SeenHold): readonly SeenHold[] => {
  const watch = watchHolds(lock.timeZone)
  const startMs = [0, Math.ceil((released ?? granted).dateMs - EPOCH_MS) + BETWEEN_MS]
  runCalm(lock, () => [watch], { startMs, seed: 1 })
  return watch.holds.filter((hold) => hold.released !== undefined)
}

/** A text that changes with the rows outside of the table of the lock. */
const dataBesides = ({ name }: LockPlace, state: DatabaseState | undefined): string =>
  JSON.stringify(
    [...(state?.rows ?? []), ...(state?.lockedRows ?? [])]
      .filter(({ table }) => !name.startsWith(`${table.name}[`))
      .map(({ columns }) => columns),
  )

/** @param lock what is known before the first run */
export const watchPostgres = (lock: RealLock, declared: Declared): CandidateWatch => {
  const watch = watchHolds(lock.timeZone)
  const candidatesOf = (connected: RealLock): readonly PlaceCandidate[] => {
    const [first] = watch.holds
    if (first === undefined || connected.endpoints.sql.length === 0) return []
    const hasRows = first.granted.rows.length + first.granted.lockedRows.length > 0
    const holds: Holds = [first, ...(hasRows ? furtherHolds(connected, first) : [])]
    const all = [
      ...sessionCandidates(connected, holds),
      ...rowCandidates(connected, holds, declared),
    ]
    // A row that is locked may also have been inserted for that purpose.
    return all.filter(({ name }, index) => all.findIndex((one) => one.name === name) === index)
  }
  return {
    ...watch,
    candidates: (endpoints) => candidatesOf({ ...lock, endpoints }),
    permitSources: (full) =>
      postgresPermitSources(candidatesOf(full), watch.holds[0]?.granted.rows ?? []),
    changesBesides(place) {
      const [first] = watch.holds
      const isSame = dataBesides(place, first?.granted) === dataBesides(place, first?.releasing)
      return isSame ? {} : { changesDatabase: true }
    },
  }
}
