/** Where a pause falls in a run and when the clients begin, and the plan for that. */

import type { Plan } from '../../engine/plan/plan.ts'
import { PAUSED } from './pause-moments.ts'
import type { PauseMoment } from './pause-moments.ts'
import type { PauseSetup } from './pause-setup.ts'
import { planWith } from './search-plan.ts'

/** When the first client begins, and how long both work. */
export interface Timing {
  readonly beginMs: number
  readonly workMs: number
  /** Whether there are four clients instead of two: one begins before the first client, and two after it. */
  readonly isCrowded?: boolean
  /** The seed for the random delays of the lock; 0 if left out. */
  readonly seed?: number
}

/** When the second client begins. */
export interface Arrival {
  /**
   * `free`: so that its request arrives when the servers take the lock away. `begin`: together with the first client. `resume`: so that it
   * has begun its work when the pause ends, if it gets the lock at once.
   */
  readonly anchor: 'free' | 'begin' | 'resume'
  /** How much later than that. */
  readonly laterMs: number
}

/** Everything about a run but the length of its pause. */
export interface Placement extends Timing, Arrival {
  /** When the pause begins; undefined if there is none. */
  readonly moment: PauseMoment | undefined
}

const RETRY_MS = 100
/** A client that waits through hours of work asks less often, so that it needs no more attempts than this. */
const RETRIES_MAX = 1_000
/** A client that was refused at the moment chosen for it tries so often during the work, in case the holder gives up later. */
const TIMED_RETRIES = 10

/** The time between two clients of a crowd. */
const CROWD_MS = 20

/** When the clients of a crowd begin. */
export const crowdOf = (beginMs: number): number[] =>
  [1, 0, 2, 3].map((place) => beginMs + place * CROWD_MS)

/** The plan in which the clients begin at these times. With a pause of 0 ms it has no fault. */
export const planOfPause = (
  setup: PauseSetup,
  {
    workMs,
    seed,
    moment,
    anchor = 'begin',
  }: Pick<Placement, 'workMs' | 'seed' | 'moment'> & Partial<Arrival>,
  forMs: number,
  startMs: number[],
): Plan => {
  const { kind, leaseMs, reachMs } = setup
  const faults =
    moment === undefined || forMs === 0
      ? []
      : [{ kind, node: PAUSED, at: { node: PAUSED, step: moment.step }, forMs }]
  const waitingMs = (setup.workMs + reachMs) / RETRIES_MAX
  const timedMs = setup.renews && anchor !== 'begin' ? workMs / TIMED_RETRIES : 0
  const retryMs = Math.ceil(Math.max(RETRY_MS, waitingMs, timedMs))
  // Each client may have to wait until a lease has expired.
  const clientMs = forMs + workMs + (leaseMs === Infinity ? 0 : leaseMs)
  return planWith(
    setup,
    { seed, clients: startMs.length, workload: { startMs, workMs, retryMs }, faults },
    Math.max(...startMs) + (startMs.length + 1) * clientMs,
  )
}
