/** Leases of hours: they may come from a wrong unit, and no run can follow a client that asks again and again for so long. */

import { leaseMsOf } from '#algorithms'
import type { AnyAlgorithm, AnyLock } from '#algorithms'
import { SimulationError } from '#sim'
import { roundedDuration } from '../../engine/plan/fault-words.ts'
import { runTrial, STEADY_NETWORK } from '../../engine/runner/trial.ts'
import { workloadOf } from '../../engine/workloads/index.ts'
import { LONG_WORK_LEASES } from '../../engine/runner/measure-lock.ts'
import { Runner } from '../../engine/runner/runner.ts'
import { FIXED_EVENTS_MAX, POLLS } from '../../plans/systematic/scene.ts'

/** What becomes of one second if it is given in milliseconds to a command that counts seconds. */
const THOUSANDFOLD_MS = 1_000_000
const DAY_MS = 86_400_000

const leaseOf = (lock: AnyAlgorithm): number => leaseMsOf(lock, {} as never)

/** Whether the TTL of its key looks like a round number of milliseconds that was taken for seconds. */
const mayBeThousandfold = (lock: AnyAlgorithm): boolean =>
  lock.realCode?.observed.expiresOnServer === true &&
  leaseOf(lock) % THOUSANDFOLD_MS === 0 &&
  leaseOf(lock) % DAY_MS !== 0

/**
 * Why the runs of real code cannot reach the end of its long lease; undefined if they can. A part of a scene shows that:
 * one client works, and another waits. A lease that looks intended needs no room for long work.
 */
const whyOutlastsRuns = (lock: AnyAlgorithm): string | undefined => {
  const leaseMs = leaseOf(lock)
  const workMs = Math.ceil((mayBeThousandfold(lock) ? LONG_WORK_LEASES : 1) * leaseMs)
  const plan = {
    workload: { scripts: [[{ workMs }], [{ atMs: 1_000 }]], retryMs: Math.ceil(leaseMs / POLLS) },
    network: STEADY_NETWORK,
    horizonMs: Math.ceil(workMs / POLLS),
    eventsMax: FIXED_EVENTS_MAX / POLLS,
  }
  try {
    if (runTrial(new Runner(lock), plan, {}).why !== 'event-budget') return undefined
  } catch (error) {
    // The runs that follow report it.
    if (error instanceof SimulationError) return undefined
    throw error
  }
  return `its clients send too many requests in a lease of ${roundedDuration(leaseMs)} for runs to follow; test it with a lease of seconds`
}

/** Real code with the notes on its long lease, if it has one. */
export const withLongLease = (lock: AnyLock): AnyLock => {
  const { realCode } = lock
  const leaseMs = leaseOf(lock)
  const isLong = leaseMs >= THOUSANDFOLD_MS && leaseMs < Infinity
  if (!isLong || realCode === undefined || workloadOf(lock).search.systematic !== 'lock')
    return lock
  const observed = {
    ...realCode.observed,
    ...(mayBeThousandfold(lock) && { likelyLeaseMs: leaseMs / 1_000 }),
    whyOutlastsRuns: whyOutlastsRuns(lock),
  }
  return { ...lock, realCode: { ...realCode, observed } }
}
