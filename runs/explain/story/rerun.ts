/** Runs a plan again to get its events, if they were not recorded. */

import type { AnyAlgorithm } from '#algorithms'
import type { TraceEvent } from '#sim'
import type { Plan } from '../../engine/plan/plan.ts'
import type { RunResult } from '../../engine/run/run-plan.ts'
import { Runner } from '../../engine/runner/runner.ts'
import { storyOf } from './story.ts'
import type { Story } from './story.ts'

/** The events of a run; undefined if its plan does not repeat it, because its random choices came from elsewhere. */
export const runForEvents = ({
  plan,
  algorithm,
  hash,
}: RunResult<string>): readonly TraceEvent[] | undefined => {
  const { result, events } = new Runner(algorithm).run(plan, 'trace')
  return result.hash === hash ? events : undefined
}

/** The story of a plan, with the clashes of one guarantee, or of all that it violates. */
export const runForStory = (plan: Plan, algorithm: AnyAlgorithm, guarantee?: string): Story => {
  const { result, events } = new Runner(algorithm).run(plan, 'trace')
  const verdicts = result.verdicts.filter(
    (verdict) => guarantee === undefined || verdict.guarantee === guarantee,
  )
  return storyOf({ plan, setup: result.setup, events, verdicts })
}
