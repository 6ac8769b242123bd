/** What a plan that is not drawn needs for a job queue. */

/** The first worker has the first job by this time. Others must run early: they take a job over only after they have watched it for a while. */
export const WORKERS_START_MS = 1_000

/** Slower than the usual one, because workers may poll without a pause, and each round trip costs events. */
export const WORKERS_NETWORK = { latencyMs: { minMs: 5, maxMs: 15 } } as const
