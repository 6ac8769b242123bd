/** When the runs of a campaign end, and how long the work after them may take. */

import { deadlineIn, expire } from './deadline.ts'
import type { Deadline } from './deadline.ts'
import type { FuzzRequest } from './fuzz-request.ts'

/**
 * Shrinking gets this share of the time limit in addition, and at least so many ms: the answer needs it. It is
 * processor time, so that a busy machine does not take anything from the answer.
 */
const AFTER_SHARE = 0.1
const AFTER_MIN_MS = 10_000
/** Ctrl-C asks for a brief report at once. Results that are saved get the usual time. */
const BRIEF_INTERRUPTED_MS = 1_000

/** The deadlines of a campaign. */
export interface TimeLimits {
  readonly examination: Deadline
  readonly runs: Deadline
  /** The time for shrinking begins with the first call, when the runs have ended. */
  afterRuns(): Deadline
  /** Ends the work that is left, and stops listening to the signal. */
  close(): void
}

/** Starts the time of a campaign, which counts from `beganMs`. An interruption ends the phase that is in progress: the runs, or everything after them. */
export const startTimeLimits = (
  { timeMs = Infinity, signal }: FuzzRequest,
  { isBrief = false, beganMs = performance.now() } = {},
): TimeLimits => {
  const leftOf = (limitMs: number) => Math.max(0, limitMs - (performance.now() - beganMs))
  const runs = deadlineIn(leftOf(timeMs))
  const examination = deadlineIn(leftOf(timeMs), AFTER_MIN_MS)
  let current = [examination, runs]
  let later: Deadline | undefined
  const interrupt = (): void => current.forEach(expire)
  signal?.addEventListener('abort', interrupt)
  if (signal?.aborted === true) interrupt()
  return {
    examination,
    runs,
    afterRuns() {
      if (later !== undefined) return later
      const isInterrupted = signal?.aborted === true
      const limitMs = isInterrupted ? 0 : timeMs
      const extraMs =
        isInterrupted && isBrief
          ? BRIEF_INTERRUPTED_MS
          : Math.max(AFTER_MIN_MS, AFTER_SHARE * limitMs)
      later = deadlineIn(leftOf(limitMs) + extraMs, extraMs)
      current = [later]
      return later
    },
    close() {
      signal?.removeEventListener('abort', interrupt)
      interrupt()
    },
  }
}
