/** Observes the lease of a row: how long after the crash of its holder another client can take it over. */

import { roundMsOf } from '../../../../engine/plan/work.ts'
import { EPOCH_MS } from '../../../node/node-process.ts'
import type { RealLock } from '../../real-lock.ts'
import { isTakenOver, measureLease, PRECISION } from '../../takeover.ts'
import { localTimeHint, localTimeWarning } from './local-dates.ts'
import { rowPlace } from './postgres-rows.ts'
import type { FoundPlace } from '../backend.ts'
import type { RowReading } from './row-reading.ts'

/** Time for a further attempt, besides that which the first hold has needed. */
const SPARE_MS = 20

/** Whether a row of the first hold is taken over at this age because the next due time has come, and not because it has a lease. */
const isNextDueTime = ({ settings = {} }: RealLock, ageMs: number, promptMs: number): boolean => {
  const periodMs = roundMsOf(settings)
  if (periodMs === undefined) return false
  const nextMs = periodMs - (EPOCH_MS % periodMs)
  return Math.abs(ageMs - nextMs) <= nextMs * (PRECISION - 1) + promptMs
}

/**
 * The row with its lease.
 *
 * @param grantMs when the first client of a run gets the lock
 */
export const withLease = (
  lock: RealLock,
  { rule, dates, needsDate }: RowReading,
  grantMs: number,
  declaredMs: number | undefined,
): Omit<FoundPlace, 'endpoints'> => {
  const [date] = dates
  const { aheadMs = 0, unitMs = 1, zone } = date ?? {}
  const { offsetMs = 0 } = zone ?? {}
  const column = `${rule.table}.${date?.name}`
  const leased = (leaseMs: number): Omit<FoundPlace, 'endpoints'> => {
    const isRead = date !== undefined && (leaseMs < Infinity || needsDate)
    const afterMs = leaseMs < Infinity ? Math.max(0, leaseMs - aheadMs) : 0
    const lease = isRead
      ? { columns: dates.map(({ name }) => name), unitMs, afterMs, offsetMs }
      : undefined
    const placeWarnings = isRead && date.isLocal ? [localTimeWarning(column, zone)] : []
    return { place: rowPlace({ ...rule, lease }), leaseMs, placeWarnings }
  }
  const plain = { ...lock, place: rowPlace(rule) }
  const promptMs = 2 * grantMs + SPARE_MS
  if (zone !== undefined && aheadMs + offsetMs < 0 && isTakenOver(plain, promptMs, promptMs)) {
    const flaw = { rule: 'one-holder', hint: localTimeHint(column, zone) }
    return { ...leased(declaredMs ?? (aheadMs || Infinity)), flaw }
  }
  if (declaredMs !== undefined) return leased(declaredMs)
  if (aheadMs > 0 && isTakenOver(plain, grantMs + aheadMs + unitMs, promptMs))
    return leased(aheadMs)
  const ageMs = measureLease(plain, { grantMs, promptMs })
  if (ageMs === undefined) return leased(Infinity)
  if (isNextDueTime(lock, ageMs, promptMs)) return { place: plain.place, leaseMs: Infinity }
  return { ...leased(ageMs), isLeaseMeasured: true }
}
