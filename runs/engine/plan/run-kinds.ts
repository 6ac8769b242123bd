/** The kinds of runs, with their words. A saved trace has no workload, so reports look these up by its kind. */

export type RunKind = 'lock' | 'protocol' | 'operation'

export interface KindWords {
  /** What is tested, and what of it runs. */
  readonly noun: string
  readonly code: string
  /** The headline of a run without a violation. */
  readonly held: string
  /** Why a run has tested nothing. */
  readonly uncontended: string
  /** That so many jobs share a process, if clients are not named. */
  readonly sharing?: (jobs: number) => string
  /** Whether a fault is described by the request that it hit, which takes the facts of the run. */
  readonly namesRequests?: boolean
}

const OF_LOCK = {
  noun: 'lock',
  code: 'lock',
  held: 'No guarantee was violated',
  uncontended: 'no two clients competed for the lock',
}

export const KIND_WORDS: Readonly<Record<RunKind, KindWords>> = {
  lock: OF_LOCK,
  protocol: OF_LOCK,
  operation: {
    noun: 'operation',
    code: 'jobs',
    held: 'The invariant held',
    uncontended: 'no two jobs ran at once',
    sharing: (jobs) => `up to ${jobs} jobs ran in one process`,
    namesRequests: true,
  },
}
