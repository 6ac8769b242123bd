/** The times by which the plans of an operation scale. */

import type { Operation } from '#algorithms'
import type { OperationTimes } from '#checkers'
import type { AnyFaultPlan, FaultPlan } from '#sim'
import { RACE_MS } from '../../endings/hindrances.ts'
import type { ScenarioPlan } from '../../plan/plan.ts'

/** No lease is assumed to be longer, unless one is known. */
export const LONGEST_LEASE_MS = 900_000

/** The same for the timeout of a request. */
export const LONGEST_TIMEOUT_MS = 60_000

/** The waits for faults during which the job goes on: its timers would make the longest one slow. */
export const briefWaitsOf = ({ observed }: Operation): readonly number[] =>
  observed.waitsMs.filter((ms, index) => index === 0 || ms <= LONGEST_TIMEOUT_MS)

/** No delay beyond this counts as a race, however long the lease is. */
const RACE_MAX_MS = 1_000

/** A time with at most two digits that are not 0, because reports print it. */
export const roundedUp = (ms: number): number => {
  const step = 10 ** Math.max(0, String(Math.ceil(ms)).length - 2)
  return Math.ceil(ms / step) * step
}

export const timesOf = ({ observed }: Operation): OperationTimes => {
  const { leasesMs, jobMs, secondReturns } = observed
  // Three such delays of one job stay within its lease.
  const spareMs = Math.floor(((leasesMs[0] ?? Infinity) - jobMs) / 4)
  return {
    leasesMs,
    jobMs,
    secondReturns,
    raceMs: Math.max(RACE_MS / 4, Math.min(RACE_MAX_MS, spareMs)),
    recoveryMs: Math.max(LONGEST_LEASE_MS, 1.25 * (leasesMs.at(-1) ?? 0)),
  }
}

/** Long enough for another job to run from its beginning to its end. */
export const overtakeMsOf = ({ observed }: Operation): number =>
  roundedUp(Math.max(RACE_MS, 4 * observed.jobMs))

/** The same, as far as it is still a race. */
export const shortMsOf = (operation: Operation): number =>
  Math.min(overtakeMsOf(operation), timesOf(operation).raceMs)

/** Long enough for a lease of this length to end, and for another job to run after that. */
export const longMsOf = (operation: Operation, waitMs: number): number =>
  roundedUp(waitMs + Math.max(Math.min(waitMs / 2, LONGEST_LEASE_MS / 3), overtakeMsOf(operation)))

/** For how long a fault holds something up. */
export const lengthOfFault = (fault: AnyFaultPlan): number =>
  ((fault as FaultPlan).forMs ?? 0) + ('byMs' in fault ? (fault.byMs ?? 0) : 0)

/** Jobs that poll without a pause reach this first. */
const EVENTS_MAX = 100_000

/** The plan with limits that leave time for all its jobs and faults, and for the invariant. */
export const withOperationLimits = ({ observed }: Operation, plan: ScenarioPlan): ScenarioPlan => {
  const { faults = [], workload: { startMs = [], scripts = [] } = {} } = plan
  const { jobMs, leasesMs } = observed
  const progressWithinMs = roundedUp(Math.max(60_000, 20 * jobMs, 3 * (leasesMs.at(-1) ?? 0)))
  const lastMs = Math.max(0, ...startMs, ...scripts.flat().map(({ atMs = 0 }) => atMs))
  const faultsMs = faults.reduce((sum, fault) => sum + lengthOfFault(fault), 0)
  const horizonMs = roundedUp(lastMs + 2 * faultsMs + 10 * progressWithinMs)
  return { ...plan, progressWithinMs, horizonMs, eventsMax: EVENTS_MAX }
}
