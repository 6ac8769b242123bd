/** The contract between the search of a workload, which plans systematic runs, and the examiner, which checks them. */

import type { EndingName } from '../../../engine/endings/endings.ts'
import type { Plan } from '../../../engine/plan/plan.ts'
import type { Detail, DetailOptions, Details } from '../../../engine/runner/details.ts'
import type { Situation } from '../situation.ts'
import type { Frontier } from './frontier.ts'

export interface FixedRun {
  readonly plan: Plan
  /** Its rank in the search, and the number of moves from its root; 0 if left out. */
  readonly rank?: number
  readonly depth?: number
  /** Only in the first level. */
  readonly situation?: Situation | undefined
  /** Set if it only looks for this limit, and is needless once that is known. */
  readonly seeks?: EndingName | undefined
  /** Set if only these guarantees count in it. */
  readonly only?: 'safety' | 'liveness' | undefined
  /** Whether a release in it is aimed between two requests of a waiter. */
  readonly testsWakeUp?: boolean | undefined
  /** Whether the search can do without it if it shows nothing. */
  readonly isLeaf?: boolean
}

/** The details that have the facts, which the examiner reads. */
export type JudgedDetail = Exclude<Detail, 'result'>

export interface RunExaminer {
  readonly frontier: Frontier
  /** Whether any run beyond the first level may follow. */
  readonly goesDeeper: boolean
  /** The kinds of requests that got a move, each with whether a run without faults has sent it. */
  readonly kinds: Map<string, boolean>
  /** Whether the command allows the faults and settings of a plan. */
  allows(plan: Plan): boolean
  /** Makes and judges a run; undefined if it was left out, or the code under test failed. */
  play<Wanted extends JudgedDetail>(
    run: FixedRun,
    detail: Wanted,
    options?: DetailOptions,
  ): (Details[Wanted] & { readonly showsDefect: boolean }) | undefined
}
