/** What a plan that is not drawn needs for a job queue. */

/** Other workers must run early: they take a job over only after they have watched it for a while. */
const START_MS = 1_000

/** Workers may poll at random times, so the first job can come later than it did when it was observed. */
const TIMES_LATER = 2

/** When the other workers start. The first one has the first job by then, so faults can be aimed at it. */
export const othersStartMs = (firstJobMs = 0): number =>
  firstJobMs < START_MS ? START_MS : TIMES_LATER * firstJobMs

/** How much later than with a lock the first hold begins, if that is enough to matter. */
export const startDelayMs = (firstJobMs = 0): number => (firstJobMs < START_MS ? 0 : firstJobMs)

/** Slower than the usual one, because workers may poll without a pause, and each round trip costs events. */
export const WORKERS_NETWORK = { latencyMs: { minMs: 5, maxMs: 15 } } as const
