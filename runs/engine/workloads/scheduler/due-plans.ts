/** Plans with due times: those of scenarios, and drawn ones. */

import type { AnyAlgorithm, Due } from '#algorithms'
import { pickMs, pickOne } from '#sim'
import type { Stream } from '#sim'
import type { LockSetup } from '../../plan/lock-setup.ts'
import { withLaterFaults } from '../../plan/plan.ts'
import type { Plan } from '../../plan/plan.ts'

/** The first due time from 0 on, by a wall clock. */
export const firstDueMs = ({ epochMs = 0 }: AnyAlgorithm, { everyMs }: Due): number =>
  (everyMs - (epochMs % everyMs)) % everyMs

/** The time by which clients with exact clocks have had all their due times, and the period after the last. */
export const dueEndMs = (algorithm: AnyAlgorithm, due: Due, rounds: number): number =>
  firstDueMs(algorithm, due) + rounds * due.everyMs

/** The lock with the shorter of its lease and the period as the scale of times. */
export const scaledToPeriod = (setup: LockSetup, { everyMs }: Due): LockSetup => ({
  ...setup,
  leaseMs: Math.min(setup.leaseMs, everyMs),
  holdMaxMs: setup.holdMaxMs === Infinity ? Infinity : Math.min(setup.holdMaxMs, everyMs),
})

/** In a plan that is not drawn, other clients ask this much later than client-1, so that it gets the lock first. */
export const OTHERS_LATE_MS = 50

/** Timers that fire up to this long after a due time are normal. */
export const USUAL_LATE_MS = 1_000

/** Clients that ask again do so at most this often in a period, so that a nightly job needs no more events than another. */
const ASKS_PER_PERIOD = 12
/** Work may reach into the next period, but no further. */
export const WORK_PERIODS_MAX = 1.5

/** A plan that was made without due times, with them. Its faults count from the first one. */
export const withDue = (plan: Plan, algorithm: AnyAlgorithm, due: Due): Plan => {
  const { workload, rounds, horizonMs } = plan
  const { roundsWorkMs, workMs, retryMs } = workload
  const fitted = (ms: number): number => Math.min(ms, WORK_PERIODS_MAX * due.everyMs)
  return {
    ...withLaterFaults(plan, firstDueMs(algorithm, due)),
    workload: {
      ...workload,
      workMs: fitted(workMs),
      retryMs: Math.max(retryMs, Math.ceil(due.everyMs / ASKS_PER_PERIOD)),
      ...(roundsWorkMs === undefined ? {} : { roundsWorkMs: roundsWorkMs.map(fitted) }),
      due,
    },
    horizonMs: horizonMs + dueEndMs(algorithm, due, rounds),
  }
}

/** The due time with the fault, and two for its consequences. */
const DUE_ROUNDS = 3

/** The timeline of a scenario for work that is due at certain times. */
export const withDueTimes = (plan: Plan, algorithm: AnyAlgorithm, due: Due): Plan => {
  const { rounds, workload } = plan
  const startMs = workload.startMs.map((ms) => Math.min(ms, OTHERS_LATE_MS))
  const timed = {
    ...plan,
    rounds: Math.max(rounds, DUE_ROUNDS),
    workload: { ...workload, startMs },
  }
  return withDue(timed, algorithm, due)
}

/** Timers of real machines fire together, or up to a second apart. */
const LATE_MS = [0, 5, 50, 1_000] as const
export const LATE_PERIODS_MAX = 0.05
/** A job that finds nothing to do. */
const BRIEF_WORK_MS = 100
/** Damage that lasts shows only some due times after its fault. */
const ROUNDS = [2, 3, 4, 5] as const
/** Clients that ask again send more requests than those that wait for a release. */
const TIMES_MORE_EVENTS = 3

/** In one of so many plans the work is still going on at the next due time, if the lock lasts for two periods. */
const OVERRUNS_ONE_IN = 8

const drawOverrun = (stream: Stream, { holdMaxMs }: LockSetup, { everyMs }: Due): boolean =>
  holdMaxMs >= 2 * everyMs && stream.pick(OVERRUNS_ONE_IN) === 0

/** A drawn plan with these due times. */
export const drawDuePlan = (
  stream: Stream,
  setup: LockSetup,
  due: Due,
  draw: (scale: LockSetup) => Plan,
): Plan => {
  // Most faults are as long as a period. The others can outlast a longer lease.
  const plan = draw(stream.pick(4) === 0 ? setup : scaledToPeriod(setup, due))
  const lateMs = Math.min(pickOne(stream, LATE_MS), LATE_PERIODS_MAX * due.everyMs)
  const clients = Math.max(2, plan.clients)
  const { workload, eventsMax, horizonMs, progressWithinMs } = plan
  const startMs = Array.from({ length: clients }, (_, index) =>
    index === 0 ? 0 : pickMs(stream, 0, lateMs),
  )
  const usualMs = stream.pick(3) === 0 ? Math.min(BRIEF_WORK_MS, workload.workMs) : workload.workMs
  const rounds = pickOne(stream, ROUNDS)
  const workMs = drawOverrun(stream, setup, due) ? WORK_PERIODS_MAX * due.everyMs : usualMs
  const timed = {
    ...plan,
    clients,
    rounds,
    workload: { ...workload, startMs, workMs },
    horizonMs: horizonMs + progressWithinMs,
    eventsMax: TIMES_MORE_EVENTS * eventsMax,
  }
  return withDue(timed, setup.algorithm, due)
}
