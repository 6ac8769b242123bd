/** Runs plans that are similar to one that violated a guarantee. A lock may hang in these runs only. */

import type { AnyAlgorithm } from '#algorithms'
import { findDefective } from '../answer/hold-failures.ts'
import type { Plan } from '../plan/plan.ts'
import { resolvePlan } from '../run/resolve-plan.ts'
import { causeOf, faultsToName } from '../shrink/cause.ts'
import { closestHeld } from '../shrink/closest.ts'
import type { Closest } from '../shrink/closest.ts'
import { breaks, failsWhere, shrink } from '../shrink/shrink-plan.ts'
import type { ShrinkOptions, Shrunk } from '../shrink/shrink-plan.ts'
import { setupOf } from '../run/setup.ts'
import { triedAdvice } from '../story/advice.ts'
import { loadPredicate } from '../load/question.ts'

/** Why similar plans are run. */
export interface SimilarPlans {
  readonly plan: Plan
  /** The guarantee that it violated. */
  readonly guarantee: string
  /** To find the faults that the violation takes and its repair, the closest run that did not fail, the smallest plan that does, or whether a defect is the cause. */
  readonly wanted: 'faults' | 'closest' | 'smallest' | 'defect'
  /** Limits for the smallest plan. */
  readonly options?: ShrinkOptions
}

/** A plan that fulfils a condition of the user, to find the smallest plan that does. */
export interface PlanToShrink {
  readonly plan: Plan
  /** The path of the module with the condition. */
  readonly predicate: string
  readonly options: ShrinkOptions
}

/** What was found, as far as it was wanted. */
export interface SimilarFound {
  readonly closest?: Closest | undefined
  readonly smallest?: Shrunk
  readonly defective?: readonly string[]
}

/** Runs them. */
export const runSimilar = async (
  algorithm: AnyAlgorithm,
  similar: SimilarPlans | PlanToShrink,
): Promise<SimilarFound> => {
  if ('predicate' in similar) {
    const fails = failsWhere(algorithm, await loadPredicate(similar.predicate))
    return { smallest: shrink(algorithm, similar.plan, fails, similar.options) }
  }
  const { plan, guarantee, wanted, options = {} } = similar
  switch (wanted) {
    case 'defect':
      return { defective: findDefective(algorithm, plan) }
    case 'closest':
      return { closest: closestHeld(algorithm, plan, guarantee) }
    case 'smallest': {
      const smallest = shrink(algorithm, plan, breaks(algorithm, guarantee), options)
      // The report on the smallest plan runs it again without each fault.
      causeOf(algorithm, smallest.plan, guarantee)
      return { smallest }
    }
    case 'faults': {
      faultsToName(algorithm, plan, guarantee)
      const setup = setupOf(resolvePlan(plan, algorithm))
      triedAdvice(guarantee, { setup, plan, algorithm, violated: [guarantee] })
      return {}
    }
  }
}
