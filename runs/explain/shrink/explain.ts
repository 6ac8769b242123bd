/** Creates a counterexample: runs a plan that violates a guarantee, and explains the violation. */

import { InputError } from '../../engine/plan/errors.ts'
import { referenceOf } from '../../engine/plan/loaded.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { sparsePlan } from '../../engine/plan/sparse.ts'
import { keepsPackages, sharedStateIn } from '../../engine/runner/kept-packages.ts'
import { Runner } from '../../engine/runner/runner.ts'
import { causeOf } from './cause.ts'
import { COUNTEREXAMPLE_FORMAT } from './counterexample.ts'
import type { Counterexample } from './counterexample.ts'
import { necessaryFaults } from './necessary.ts'
import { outlineOf } from './outline.ts'

/** The input: a plan that violates a guarantee. */
export interface CounterexampleInput {
  readonly runner: Runner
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
  runner,
  guarantee,
  plan,
  minimal,
  everyFault,
}: CounterexampleInput): Counterexample => {
  const { algorithm } = runner
  // A new runner recalls nothing and keeps no packages, so this shows whether the run can be repeated.
  const { result, facts } = new Runner(algorithm).run(plan, 'facts')
  const { hash, verdicts } = result
  const found = verdicts.find((one) => one.guarantee === guarantee)
  if (found?.verdict !== 'violated') {
    if (keepsPackages(runner)) throw sharedStateIn(algorithm)
    throw new InputError(
      `this plan is no counterexample: ${guarantee} of ${algorithm.name} is ${found?.verdict ?? 'not checked'} on it`,
    )
  }
  const reference = referenceOf(algorithm)
  return {
    format: COUNTEREXAMPLE_FORMAT,
    algorithm: reference,
    guarantee,
    sentence: causeOf(runner, plan, guarantee, everyFault),
    necessary: necessaryFaults(runner, plan, guarantee),
    minimal,
    hash,
    plan: { ...sparsePlan(plan), algorithm: reference },
    story: outlineOf(facts, found.witness),
  }
}
