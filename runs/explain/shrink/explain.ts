/** Creates a counterexample: runs a plan that violates a guarantee, and explains the violation. */

import type { AnyAlgorithm } from '#algorithms'
import { InputError } from '../../engine/plan/errors.ts'
import { referenceOf } from '../../engine/plan/loaded.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { sparsePlan } from '../../engine/plan/sparse.ts'
import { keepsPackages, sharedStateIn, withPackages } from '../../engine/runner/kept-packages.ts'
import { runWithFacts } from '../../engine/runner/recall.ts'
import { causeOf } from './cause.ts'
import { COUNTEREXAMPLE_FORMAT } from './counterexample.ts'
import type { Counterexample } from './counterexample.ts'
import { necessaryFaults } from './necessary.ts'
import { outlineOf } from './outline.ts'

/** The input: a plan that violates a guarantee. */
interface CounterexampleInput {
  readonly algorithm: AnyAlgorithm
  readonly guarantee: string
  readonly plan: Plan
  readonly minimal: boolean
  /** Whether more than the violation was preserved, so that every fault of the plan counts. */
  readonly everyFault?: boolean
}

/**
 * Creates the counterexample for a plan.
 *
 * @throws InputError if the plan does not violate the guarantee
 */
export const counterexampleOf = ({
  algorithm,
  guarantee,
  plan,
  minimal,
  everyFault,
}: CounterexampleInput): Counterexample => {
  const { result, facts } = withPackages('fresh', () => runWithFacts(plan, { algorithm }))
  const { hash, verdicts } = result
  const found = verdicts.find((one) => one.guarantee === guarantee)
  if (found?.verdict !== 'violated') {
    if (keepsPackages(algorithm)) throw sharedStateIn(algorithm)
    throw new InputError(
      `this plan is no counterexample: ${guarantee} of ${algorithm.name} is ${found?.verdict ?? 'not checked'} on it`,
    )
  }
  const reference = referenceOf(algorithm)
  return {
    format: COUNTEREXAMPLE_FORMAT,
    algorithm: reference,
    guarantee,
    sentence: causeOf(algorithm, plan, guarantee, everyFault),
    necessary: necessaryFaults(algorithm, plan, guarantee),
    minimal,
    hash,
    plan: { ...sparsePlan(plan), algorithm: reference },
    story: outlineOf(facts, found.witness),
  }
}
