/** The due times of a drawn plan. They have a random stream of their own, so that a plan without them stays as it is. */

import type { AnyAlgorithm, Due } from '#algorithms'
import { pickMs, pickOne } from '#sim'
import type { Stream } from '#sim'
import { declaredDue, neededDue, scaledToPeriod, withDue, WORK_PERIODS_MAX } from '../plan/due.ts'
import type { LockSetup } from '../plan/lock-setup.ts'
import type { Plan } from '../plan/plan.ts'

/** The due times of one plan: those that the user named, or those of a scheduler. One that also works without them has them in half of its plans. */
export const drawDue = (
  stream: Stream,
  algorithm: AnyAlgorithm,
  named: Due | undefined,
): Due | undefined =>
  named ?? neededDue(algorithm) ?? (stream.pick(2) === 0 ? declaredDue(algorithm) : undefined)

/** Most faults are as long as a period. The others can outlast a longer lease. */
export const drawScale = (stream: Stream, setup: LockSetup, due: Due): LockSetup =>
  stream.pick(4) === 0 ? setup : scaledToPeriod(setup, due)

/** Timers of real machines fire together, or up to a second apart. */
const LATE_MS = [0, 5, 50, 1_000] as const
const LATE_PERIODS_MAX = 0.05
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
export const drawDuePlan = (stream: Stream, plan: Plan, setup: LockSetup, due: Due): Plan => {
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
