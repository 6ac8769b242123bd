/** A cheap check of determinism in a campaign: some runs of each part are repeated in the same thread. */

/** The usual reason why the same plan gives different runs in one thread, and how to fix it. */
export const STATEFUL_CAUSE =
  'likely cause: the module keeps state between runs (a variable, a cache, a counter outside of its functions); keep it in what `open` returns, or create it in each call'

/** A finished run of a campaign, with its hash. */
export interface Hashed {
  readonly seed: number
  readonly hash: string
}

/** How many runs of each part are repeated. */
const RERUNS = 3

/** The runs of a part to repeat in the same thread: the first, one in the middle, and the last. */
export const rerunsOf = <Run>(runs: readonly Run[]): readonly Run[] => {
  const count = Math.min(RERUNS, runs.length)
  return Array.from(
    { length: count },
    (_, index) => runs[Math.floor((index * (runs.length - 1)) / Math.max(1, count - 1))] as Run,
  )
}

/** The message if a repeated run differs; undefined if it is the same. */
export const rerunRemark = (lock: string, before: Hashed, again: string): string | undefined =>
  before.hash === again
    ? undefined
    : `${lock}, seed ${before.seed}: repeated later in the same thread, its plan gave another run (hash ${before.hash}, then ${again}), so nothing found here can be relied on; ${STATEFUL_CAUSE}`
