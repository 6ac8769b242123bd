/** Runs a plan again to get its events, if they were not recorded. */

import type { AnyAlgorithm } from '#algorithms'
import type { TraceEvent } from '#sim'
import { isTrusted } from '../../engine/plan/loaded.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import type { RunResult } from '../../engine/run/run-plan.ts'
import { Runner } from '../../engine/runner/runner.ts'
import type { PictureInput } from './picture/picture.ts'
import { storyOf } from './story.ts'
import type { Story } from './story.ts'

/** Runs with more events than this are not repeated to find lines. */
const LINES_MAX_EVENTS = 100_000

/** The same run whose events name the lines of the lock, also if it is built-in. */
export const withLines = <Run extends PictureInput>(run: Run): Run => {
  const { plan, algorithm, hash, events } = run
  if (algorithm === undefined || !isTrusted(algorithm) || events.length > LINES_MAX_EVENTS) {
    return run
  }
  const again = new Runner(algorithm).run(plan, 'trace', { lines: true })
  return again.result.hash === hash ? { ...run, events: again.events } : run
}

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
