/** wrongLease: a renewal sets a lease that is very different from the first one. */

import { HINTS } from '../../../engine/endings/hints.ts'
import type { Hint } from '../../../engine/endings/hints.ts'
import { roundedDuration } from '../../../engine/plan/fault-words.ts'
import { effectOf } from '../../../engine/requests/deciding-requests.ts'
import type { LoggedRequest } from '../../../engine/requests/request-log.ts'
import { nameOfRequest } from './cause.ts'
import type { Cause } from './cause.ts'

const leaseMsOf = ({ after, done, accesses }: LoggedRequest): number => {
  const leaseMs = (after?.untilMs ?? NaN) - done.atMs
  // Redis keeps a key through the last millisecond of its TTL.
  return accesses[0]?.command === undefined ? leaseMs : Math.ceil(leaseMs) - 1
}

const repairFor = (ratio: number): Hint => {
  const factor = Math.max(ratio, 1 / ratio)
  const isThousandfold = factor > 600 && factor < 1_600
  if (isThousandfold) return HINTS.renewalUnit(ratio > 1 ? 'seconds' : 'milliseconds')
  return ratio > 1 ? HINTS.oneLease : HINTS.longerRenewal
}

export const wrongLease: Cause = ({ own, isWait, foreign, factOf }) => {
  const sets = own.filter((one) => one.after?.hold === one.hold && effectOf(one) !== 'none')
  const first = sets.findLast(({ stage }) => stage === 'acquire')
  const last = sets.findLast(({ stage }) => stage === 'work')
  if (first === undefined || last === undefined || foreign !== undefined) return undefined
  const [firstMs, lastMs] = [leaseMsOf(first), leaseMsOf(last)]
  const ratio = lastMs / firstMs
  const hasExpired = (factOf('service-revoked')?.atMs ?? 0) >= last.done.atMs + lastMs - 1
  // A long lease explains only the wait for a dead holder, and a short one only an expiry.
  const explains = isWait
    ? ratio > 2 && factOf('released') === undefined
    : hasExpired && (ratio < 0.5 || effectOf(last) === 'shortens')
  if (!explains || firstMs === Infinity) return undefined
  const later = lastMs === Infinity ? 'removed the expiry' : `set ${roundedDuration(lastMs)}`
  return {
    requests: [first, last],
    fact: `${nameOfRequest(first)} set a lease of ${roundedDuration(firstMs)}, but ${nameOfRequest(last)} ${later}`,
    repairs: [repairFor(ratio)],
  }
}
