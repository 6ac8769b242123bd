/** The answers of `limit` as plain data, which can leave a thread. */

import type { Fencing } from '#algorithms'
import type { Parameters } from '../../engine/plan/fencing.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { EXIT } from '../../engine/run/outcome.ts'
import type { ExitCode } from '../../engine/run/outcome.ts'

/** The faults whose length can be searched for. */
export const PAUSE_KINDS = ['pause', 'suspend'] as const

export type PauseKind = (typeof PAUSE_KINDS)[number]

/** The time that every message takes, so that answers can be checked by hand. */
export const LATENCY_MS = 1

/** A run in which a pause violates `exclusion/effect`, or the invariant of an operation. */
export interface BreakingPause {
  /** 0 if the run needs none. */
  readonly ms: number
  /** What the paused client was about to do. */
  readonly action: string | undefined
  /** What happened to the data. */
  readonly harm: string
  /**
   * How another client got the lock. `expired`: the holder was too late for its lease. `given-up`: it was in time, but stopped renewing.
   * `cut-short`: the servers ended the lease before its TTL was over. `other`: the lease played no part, or it is an operation.
   * `race`: an operation needs no more than the delays that every process has.
   */
  readonly how: 'expired' | 'given-up' | 'cut-short' | 'other' | 'race'
  /** The lease that expired, if a renewal had set a shorter one than the first. */
  readonly renewedLeaseMs?: number
  /** The reason that the holder was told, if it gave up. */
  readonly told?: string | undefined
  readonly plan: Plan
}

/** The result of a search with one setting of the lock. */
export interface PauseFinding {
  /** Infinity if the lock has no lease. */
  readonly leaseMs: number
  readonly renews: boolean
  readonly workMs: number
  /** The longest pause that the verdict is about. */
  readonly longestMs: number
  /** It may be longer than that. */
  readonly shortest: BreakingPause | undefined
  /** Why the runs show nothing about other pauses. */
  readonly untested: string | undefined
  readonly moments: number
}

/** A TTL that was run. */
export interface TriedTtl {
  readonly ttlMs: number
  /** The parameters that set it: the TTL, then the renewal interval if that changes too. */
  readonly settings: Parameters
  readonly finding: PauseFinding
}

/** The TTL that pauses of some length need. */
export type TtlAnswer =
  /** `less` is undefined if the lock accepts no shorter TTL. */
  | { readonly outcome: 'found'; readonly enough: TriedTtl; readonly less: TriedTtl | undefined }
  /** No parameter sets the TTL, as in real code. `renewalMs` is the interval that must stay as it is. */
  | {
      readonly outcome: 'calculated'
      readonly ttlMs: number
      readonly renewalMs: number | undefined
    }
  /** `longest` is the longest TTL that was run. */
  | { readonly outcome: 'none-helps'; readonly longest?: TriedTtl }
  /** The lock has no lease, or no pause breaks it. */
  | { readonly outcome: 'nothing-to-set' }
  | { readonly outcome: 'untested'; readonly why: string }

/** A job that is paused right before a request. */
export interface PausedJob {
  readonly job: number
  readonly ms: number
  readonly request: string
  /** Whether the pause begins right after that request, and not before it. */
  readonly isSent: boolean
  readonly to: string
}

/** What only the answer on an operation has. Its fields are described in the schema of the JSON. */
export interface PausedOperation {
  readonly paused: readonly PausedJob[]
  readonly forgetsUnknown: boolean
  readonly acceptsLate: boolean
  readonly clients: number
  readonly jobs: number
  readonly returned: number
}

/** All that `limit` has found out. */
export interface PauseAnswer {
  readonly name: string
  /** The lock as a command names it. */
  readonly reference: string
  readonly kind: PauseKind
  readonly careful: boolean
  readonly fencing: Fencing
  /** For the lock as it is. */
  readonly finding: PauseFinding
  /** Only if a TTL was asked for, for pauses of `finding.longestMs`. */
  readonly ttl: TtlAnswer | undefined
  readonly operation?: PausedOperation
  readonly runs: number
  readonly warnings: readonly string[]
}

/** The verdict on pauses up to the length that was asked for. */
export const pauseVerdict = ({ shortest, longestMs, untested }: PauseFinding) => {
  if (shortest !== undefined && (shortest.ms <= longestMs || shortest.how === 'race'))
    return 'violated'
  return untested === undefined ? 'held' : 'untested'
}

const EXIT_OF = { held: EXIT.held, violated: EXIT.broken, untested: EXIT.inconclusive } as const

/** With a TTL, the code says whether one was run and held. */
export const pauseExitCode = ({ finding, ttl }: PauseAnswer): ExitCode => {
  const verdict = pauseVerdict(finding)
  switch (ttl?.outcome) {
    case undefined:
    case 'nothing-to-set':
      return EXIT_OF[verdict]
    case 'found':
      return EXIT.held
    case 'none-helps':
      return EXIT.broken
    case 'calculated':
      return verdict === 'held' ? EXIT.held : EXIT.inconclusive
    case 'untested':
      return EXIT.inconclusive
  }
}
