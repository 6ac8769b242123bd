/** Measures a lease by when a second client gets the lock of one that has crashed. */

import type { FactEvent } from '#sim'
import { withClientCopies } from '../plan/client-copies.ts'
import type { PlanInput } from '../plan/plan.ts'
import { runTrial, trialPlan } from '../run/trial.ts'
import { realLock } from './real-lock.ts'
import type { RealLock } from './real-lock.ts'

const LEASE_MIN_MS = 100
export const LEASE_MAX_MS = 30 * 86_400_000
const ATTEMPTS = 4
/** The search ends when its bounds differ by less than this factor. */
export const PRECISION = 1.005
/** Whether a client that starts `afterMs` after the first one, which has crashed with the lock, gets it within `forMs`. */
export const isTakenOver = (
  lock: RealLock,
  afterMs: number,
  forMs: number,
  fromMs = 0,
): boolean => {
  const plan: Partial<PlanInput> = {
    workload: {
      startMs: [fromMs, Math.ceil(fromMs + afterMs)],
      retryMs: Math.ceil(forMs / ATTEMPTS),
    },
    faults: [{ kind: 'crash', node: 'client-1', at: { node: 'client-1', event: 'granted' } }],
    horizonMs: Math.ceil(fromMs + afterMs + forMs),
  }
  let isTaken = false
  const until = ({ kind, node }: FactEvent): boolean =>
    (isTaken ||= kind === 'granted' && node === 'client-2')
  const algorithm = realLock(lock)
  runTrial(algorithm, withClientCopies(trialPlan(algorithm, plan), algorithm), { until })
  return isTaken
}

/** The age at which a lock is taken over at once; undefined if it never is. */
export const searchAge = (
  lock: RealLock,
  grantMs: number,
  forMs: number,
  maxMs = Infinity,
  fromMs = 0,
): number | undefined => {
  const { permits = 1, gapMs = 0 } = lock.semaphore ?? {}
  let [early, late] = [LEASE_MIN_MS + grantMs + permits * gapMs, Math.min(maxMs, LEASE_MAX_MS)]
  if (late <= early || !isTakenOver(lock, late, forMs, fromMs)) return undefined
  // Nothing keeps the second client out. That is a defect, and not a lease.
  if (isTakenOver(lock, early, forMs, fromMs)) return Infinity
  while (late > early * PRECISION + 1) {
    const middle = Math.sqrt(early * late)
    if (isTakenOver(lock, middle, forMs, fromMs)) late = middle
    else early = middle
  }
  return roundestIn(early - grantMs, late + forMs)
}

/** The number in this range that a person would write: the smallest with the most zeros at its end. */
export const roundestIn = (fromMs: number, toMs: number): number => {
  for (let step = 10 ** 9; step > 1; step /= 10) {
    const ms = Math.ceil(fromMs / step) * step
    if (ms <= toMs) return ms
  }
  return Math.ceil(fromMs)
}
