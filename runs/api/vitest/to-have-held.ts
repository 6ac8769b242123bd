/** `toHaveHeld`: a guarantee held in this one run. */

import { InputError } from '../../engine/plan/errors.ts'
import { oneOfWords } from '../../plans/random/request.ts'
import type { RunResult } from '../../engine/run/run-plan.ts'
import { runText } from './failure-texts.ts'
import { rerunToShow } from './shown-run.ts'
import type { MatcherResult } from './to-hold.ts'

const isResult = (received: unknown): received is RunResult<string> =>
  typeof received === 'object' && received !== null && 'verdicts' in received && 'plan' in received

/**
 * Checks the verdict of a run.
 *
 * @throws InputError for a guarantee that no checker covered
 * @throws Error if the run did not test the guarantee
 */
export const toHaveHeld = (received: unknown, guarantee: string): MatcherResult => {
  if (!isResult(received)) {
    throw new InputError('toHaveHeld expects the result of run(plan); for a lock, use toHold')
  }
  const guarantees = received.verdicts.map((verdict) => verdict.guarantee)
  const asked = oneOfWords('toHaveHeld', guarantee, guarantees)
  const verdict = received.verdicts.find((one) => one.guarantee === asked)
  if (verdict === undefined) throw new InputError(`no checker covers ${asked}`)
  const message = (): string =>
    runText(
      received.algorithm.name,
      verdict,
      rerunToShow(received, { guarantee: verdict.guarantee }),
    )
  if (verdict.verdict !== 'held' && verdict.verdict !== 'violated') throw new Error(message())
  return { pass: verdict.verdict === 'held', message }
}
