/** Runs a plan to see how its hold ends. */

import type { GuaranteeName, VerdictName } from '#checkers'
import { SimulationError } from '#sim'
import type { FactEvent } from '#sim'
import { explainedBy } from '../../engine/endings/hold-readers.ts'
import { InputError } from '../../engine/plan/errors.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import type { RunOptions } from '../../engine/run/run-plan.ts'
import type { Fails } from '../shrink/shrink-plan.ts'
import { isUnrecoverable } from '../shrink/unrecoverable.ts'
import { isDefect } from '../../engine/endings/endings.ts'
import type { Ending } from '../../engine/endings/endings.ts'
import type { Runner } from '../../engine/runner/runner.ts'
import { checkersFor } from '../../engine/workloads/index.ts'
import { endingOf } from './how-it-ended.ts'

/** The runner of a lock, and the guarantee to look at. */
export interface CheckTarget extends Pick<RunOptions, 'extraRequest'> {
  readonly runner: Runner
  readonly guarantee: GuaranteeName
}

/** What one run shows. */
interface Observed {
  /** Undefined if the lock cannot run the plan, or if the plan leaves it no server. */
  readonly verdict?: VerdictName | undefined
  readonly ending?: Ending | undefined
  readonly landed: readonly number[]
  readonly facts: readonly FactEvent[]
}

/** Runs a plan with the checkers that are needed for its ending. */
export const observe = ({ runner, guarantee, ...options }: CheckTarget, plan: Plan): Observed => {
  const checkers = checkersFor(runner.algorithm, guarantee, explainedBy(guarantee))
  try {
    const { result, facts } = runner.run(plan, 'facts', { ...options, checkers })
    const { landed, verdicts } = result
    if (isUnrecoverable(plan, landed)) return { landed, facts }
    const verdict = verdicts.find((one) => one.guarantee === guarantee)?.verdict
    const ending = verdict === 'violated' ? endingOf(runner, result, facts, guarantee) : undefined
    return { verdict, ending, landed, facts }
  } catch (error) {
    if (error instanceof SimulationError || error instanceof InputError)
      return { landed: [], facts: [] }
    throw error
  }
}

/** Whether a plan violates the guarantee with the same defect, or with the same way to a limit, so that a pause stays a pause. With `keepsRule`, it must also break the same rule in the same stage. */
export const endsLike =
  (
    target: CheckTarget,
    { name, way, rule, breach, forgetsUnknown }: Ending,
    { keepsRule = false } = {},
  ): Fails =>
  (plan) => {
    const { ending } = observe(target, plan)
    if (ending?.forgetsUnknown !== forgetsUnknown) return false
    if (keepsRule && (ending?.rule !== rule || ending?.breach?.stage !== breach?.stage))
      return false
    return isDefect(name) ? ending?.name === name : ending?.way === way
  }
