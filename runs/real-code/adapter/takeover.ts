/** Measures a lease by when a second client gets the lock of one that has crashed. */

import { ALMOST_OVER } from '#checkers'
import type { FactEvent } from '#sim'
import { withClientCopies } from '../../engine/plan/client-copies.ts'
import type { PlanInput } from '../../engine/plan/plan.ts'
import { runTrial, STEADY_NETWORK, trialPlan } from '../../engine/runner/trial.ts'
import { realLock, withoutOwnWork } from './real-lock.ts'
import type { RealLock } from './real-lock.ts'
import { Runner } from '../../engine/runner/runner.ts'

const LEASE_MIN_MS = 100
const LEASE_MAX_MS = 30 * 86_400_000
const ATTEMPTS = 4
/** The search ends when its bounds differ by less than this factor. */
export const PRECISION = 1.005
/** How long a client keeps trying, in case a timer removes old locks, or it must watch a lock for a whole lease. */
const PATIENCE_MS = 120_000
const PATIENT_RETRY_MS = 1_000
/** Clients that poll without a pause reach this first. */
const PATIENT_EVENTS = 20_000

/** When the second client got the lock of the first, and when that had left the servers, if earlier. */
const takeOver = (lock: RealLock, fields: Partial<PlanInput>) => {
  const seen: { freedMs?: number | undefined; enteredMs?: number; isRevoked?: true } = {}
  const until = (fact: FactEvent): boolean => {
    const { kind, node, atMs } = fact
    if (kind === 'service-revoked' && fact.client === 'client-1')
      Object.assign(seen, { freedMs: atMs, isRevoked: true })
    // The lock was overwritten, which a waiting client may do without taking it.
    else if (kind === 'service-granted' && atMs === seen.freedMs) seen.freedMs = undefined
    else if (kind === 'granted' && node === 'client-2') seen.enteredMs ??= atMs
    return seen.enteredMs !== undefined
  }
  const algorithm = realLock(withoutOwnWork(lock))
  const plan = trialPlan(algorithm, {
    ...fields,
    faults: [{ kind: 'crash', node: 'client-1', at: { node: 'client-1', event: 'granted' } }],
  })
  runTrial(new Runner(algorithm), withClientCopies(plan, algorithm), { until })
  return seen
}

/** Whether a client that starts `afterMs` after the first one, which has crashed with the lock, gets it within `forMs`. */
export const isTakenOver = (lock: RealLock, afterMs: number, forMs: number, fromMs = 0): boolean =>
  takeOver(lock, {
    workload: {
      startMs: [fromMs, Math.ceil(fromMs + afterMs)],
      retryMs: Math.ceil(forMs / ATTEMPTS),
    },
    horizonMs: Math.ceil(fromMs + afterMs + forMs),
  }).enteredMs !== undefined

/** The times of a search for the lease. */
interface LeaseSearch {
  /** When the first client of a run gets the lock, and the time that a second one needs for that. */
  readonly grantMs: number
  readonly promptMs: number
  /** When the servers remove the lock in any case. */
  readonly ttlMs?: number
  /** When the first client starts. */
  readonly fromMs?: number
}

type IsOver = (ageMs: number) => boolean

/**
 * The test for a lock that a new process does not take over at once; undefined if it never does. The
 * second client starts at the same time in all runs, so its timers do, too. Only the holder moves.
 */
const patientTest = (lock: RealLock, search: LeaseSearch, oldMs: number): IsOver | undefined => {
  const { promptMs, ttlMs = Infinity } = search
  const patienceMs = Math.min(PATIENCE_MS, oldMs / 2)
  const startMs = Math.ceil(oldMs)
  const attempt = (holderMs: number, untilMs: number) => {
    // To break a key with a TTL after a wait is a defect. So here only a timer can end its lease.
    const asksMs = ttlMs < Infinity ? untilMs - promptMs : holderMs + promptMs
    return takeOver(lock, {
      workload: {
        startMs: [Math.ceil(holderMs), startMs],
        scripts: [[{}], [{ atMs: Math.ceil(asksMs) }]],
        retryMs: PATIENT_RETRY_MS,
      },
      network: STEADY_NETWORK,
      horizonMs: Math.ceil(untilMs),
      eventsMax: PATIENT_EVENTS,
    })
  }
  const { enteredMs, freedMs, isRevoked } = attempt(patienceMs, startMs + patienceMs)
  // A client that works on without the lock has taken nothing over.
  if (enteredMs === undefined || isRevoked !== true) return undefined
  const overMs = freedMs ?? enteredMs
  return (ageMs) => {
    const seen = attempt(overMs - ageMs, overMs + 2 * promptMs)
    return (seen.freedMs ?? seen.enteredMs) !== undefined
  }
}

/** The least age at which another client takes a lock over, or removes it; undefined if none does before its TTL. */
export const measureLease = (lock: RealLock, search: LeaseSearch): number | undefined => {
  const { grantMs, promptMs, ttlMs = Infinity, fromMs } = search
  const { permits = 1, gapMs = 0 } = lock.semaphore ?? {}
  let early = LEASE_MIN_MS + grantMs + permits * gapMs
  let late = Math.min(ALMOST_OVER * ttlMs - promptMs, LEASE_MAX_MS)
  if (late <= early) return undefined
  const atOnce: IsOver = (ageMs) => isTakenOver(lock, ageMs, promptMs, fromMs)
  const isOver = atOnce(late) ? atOnce : patientTest(lock, search, late)
  // If nothing keeps the second client out, that is a defect, and not a lease.
  if (isOver === undefined || isOver(early)) return undefined
  while (late > early * PRECISION + 1) {
    const middle = Math.sqrt(early * late)
    if (isOver(middle)) late = middle
    else early = middle
  }
  return roundestIn(early - grantMs, late + promptMs)
}

/** The number in this range that a person would write: the smallest with the most zeros at its end. */
export const roundestIn = (fromMs: number, toMs: number): number => {
  for (let step = 10 ** 9; step > 1; step /= 10) {
    const ms = Math.ceil(fromMs / step) * step
    if (ms <= toMs) return ms
  }
  return Math.ceil(fromMs)
}
