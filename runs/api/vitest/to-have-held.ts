/** `toHaveHeld`: a guarantee held in this one run. */

import { membersOf, withGroups } from '#checkers'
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
  const asked = oneOfWords('toHaveHeld', guarantee, withGroups(guarantees))
  const own = membersOf(asked).flatMap((name) =>
    received.verdicts.filter((one) => one.guarantee === name),
  )
  const verdict =
    own.find((one) => one.verdict === 'violated') ??
    own.find((one) => one.verdict !== 'held') ??
    own[0]
  if (verdict === undefined) throw new InputError(`no checker covers ${asked}`)
  const message = (): string => runText(received, verdict, rerunToShow(received, verdict.guarantee))
  if (verdict.verdict !== 'held' && verdict.verdict !== 'violated') throw new Error(message())
  return { pass: verdict.verdict === 'held', message }
}
