/** The default number of runs of `fuzz`. */

/** For one lock. */
export const RUNS_OF_ONE = 10_000
/** For real code, where a run takes ten times as long as with a model. */
export const RUNS_OF_REAL_CODE = 500
/** For each of several locks. */
export const RUNS_OF_EACH = 1_000
/** With only a time limit; never reached. */
export const RUNS_MAX = 1_000_000_000
