/** The runs that are needed to show a failure: its own, and that of the model from which the lock was copied. */

import { algorithms } from '#algorithms'
import type { AnyAlgorithm } from '#algorithms'
import type { GuaranteeName } from '#checkers'
import { isDefect } from '../../engine/endings/endings.ts'
import { given } from '../../engine/plan/defaults.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { Runner } from '../../engine/runner/runner.ts'
import type { Explanation } from '../answer/answer.ts'
import { withAnswer } from '../answer/run-answer.ts'
import type { AnswerOptions } from '../answer/run-answer.ts'
import { observe } from '../diagnosis/observe-run.ts'
import { failureIn } from './failure.ts'
import type { Failure } from './failure.ts'

/**
 * Runs the plan of a finding again, to show it. If it has no repair, similar plans are run as for `replay`.
 * Undefined if the plan does not violate the guarantee.
 */
export const runForFailure = (
  algorithm: AnyAlgorithm,
  plan: Plan,
  { guarantee, ending, repair, evidence }: Explanation,
  effort: AnswerOptions['effort'] = 'repair',
): Failure | undefined => {
  const { result, events } = new Runner(algorithm).run(plan, 'trace')
  const known = repair && given({ ending, repair, evidence })
  const failure = failureIn(
    withAnswer({ ...result, events, explained: guarantee }, { known, effort }),
  )
  return failure?.guarantee === guarantee ? failure : undefined
}

/** The built-in model from which a lock was copied, if that has the same defect with this plan. */
export const findOriginal = (
  { drawnAs }: AnyAlgorithm,
  plan: Plan,
  { guarantee, ending }: Explanation,
): string | undefined => {
  const original = algorithms.find(({ name }) => name === drawnAs)
  if (original === undefined || !isDefect(ending?.name)) return undefined
  const target = { runner: new Runner(original), guarantee: guarantee as GuaranteeName }
  const seen = observe(target, { ...plan, algorithm: original.name }).ending
  return seen?.way === ending?.way ? original.name : undefined
}
