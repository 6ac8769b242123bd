/** Two clients worked at once, and the data do not show whose lock it was. Then only faults and times can explain it. */

import { ALMOST_OVER } from '#checkers'
import { isPlainLock } from '../plan/lock-setup.ts'
import type { Ending } from './endings.ts'
import { serverFailure } from './failed-run.ts'
import type { FailedRun } from './failed-run.ts'
import { HINDRANCES, hindrancesOf, isDelay } from './hindrances.ts'
import { finalRecordOf, holdRecordsAt, isGranted, isWorking } from './hold-records.ts'
import type { HoldRecord } from './hold-records.ts'
import { endingBy } from './limit-ways.ts'
import type { WayName } from './limit-ways.ts'
import { isLongWork, isTakeover, isWriteLate, lateBy } from './lost-grant.ts'

/** A client that polls learns late of its grant, so its lease may be over at this share of the age that it sees. */
const MAY_BE_OVER = 0.5

/** Whether this run contradicts the guess that the writer of the lock has it. */
const contradictsWriter = (run: FailedRun, hold: HoldRecord): boolean => {
  const { revoked, grantedMs, enteredMs = 0 } = hold
  if (grantedMs === undefined || (revoked?.atMs ?? Infinity) < enteredMs) {
    // A release may have named it as the next holder.
    const others = [...holdRecordsAt(run.facts, enteredMs).values()]
    return !others.some((one) => one.name !== hold.name && isWorking(one)) && others.some(isGranted)
  }
  if (revoked?.by === undefined || !isTakeover(run, revoked)) return false
  // A client that overwrote the lock and went on waiting has not taken it.
  const writer = holdRecordsAt(run.facts, revoked.atMs).get(revoked.by.hold)
  const takenMs = (writer && finalRecordOf(run.facts, writer).enteredMs) ?? Infinity
  return takenMs - revoked.atMs > MAY_BE_OVER * run.setup.ttlMs
}

/** Whether the lease may count from a date that its client had read before a fault held up the write. */
const mayHaveOldDate = (run: FailedRun, { client, askedMs, renewedMs, revoked }: HoldRecord) =>
  !run.measured.expiresOnServer &&
  revoked !== undefined &&
  revoked.by?.activity !== 'releasing' &&
  hindrancesOf(run, client, askedMs, renewedMs ?? askedMs).some(
    ({ how, fromMs }) =>
      how !== 'clock' && revoked.atMs - Math.max(fromMs, askedMs) >= ALMOST_OVER * run.setup.ttlMs,
  )

/** The limit by which the lock of this hold may have ended before it was used. */
const possibleEnd = (run: FailedRun, hold: HoldRecord, usedMs: number): WayName | undefined => {
  const { ttlMs: leaseMs, renews } = run.setup
  const { carrier } = run.measured
  const { client, askedMs, enteredMs = usedMs, isCrashed = false } = hold
  if (isCrashed || isWriteLate(run, hold, usedMs)) return 'delayed'
  const hindered = hindrancesOf(run, client, askedMs, usedMs).filter(({ how }) => how !== 'clock')
  if (carrier === 'connection')
    return hindered.some(({ fault }) => !isDelay(fault)) ? 'connection' : undefined
  const sinceMs = Math.max(askedMs, Math.min(enteredMs, ...hindered.map(({ fromMs }) => fromMs)))
  if (usedMs - sinceMs < MAY_BE_OVER * leaseMs) return undefined
  if (hindered.length === 0) return isLongWork(run, hold, usedMs) ? 'long-work' : undefined
  return renews
    ? HINDRANCES.find((name) => hindered.some(({ how }) => how === name))
    : lateBy(hindered)
}

/** The rules that read from the data whose lock a request has taken or ended. */
const BY_HOLDER: readonly unknown[] = ['one-holder', 'hands-off']

/** The limit that takes the place of a defect which rests on a doubtful holder or lease; undefined if the defect stands. */
export const limitInstead = (
  run: FailedRun,
  { rule, name }: Ending,
  holds: readonly HoldRecord[],
  usedMs: number,
): Ending | undefined => {
  const { holderBy } = run.measured
  if (holderBy === undefined || !isPlainLock(run.measured) || run.hasPermits === true)
    return undefined
  if (!BY_HOLDER.includes(rule)) return undefined
  // Data that name two holders may show only that both were there.
  const isUnclear =
    holderBy === 'told' ||
    name === 'granted-twice' ||
    holds.some((hold) => contradictsWriter(run, hold))
  for (const hold of holds) {
    if (!isUnclear && !mayHaveOldDate(run, hold)) continue
    const way = serverFailure(run, usedMs) ?? possibleEnd(run, hold, usedMs)
    if (way !== undefined) return endingBy(way, { client: hold.client })
  }
  return undefined
}
