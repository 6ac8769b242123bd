/** `toBeNoWorseThan`: a new version of a lock has no defect that the old one does not have, and keeps its tokens and its guarantees. */

import { worseHere } from '../../commands/diff/diff-here.ts'
import { diffOutcome, isWorseWithoutRun } from '../../commands/diff/diff-outcome.ts'
import { comparedPlans } from '../../commands/diff/compare.ts'
import { planForVersion } from '../../commands/diff/version-plan.ts'
import { EXIT } from '../../engine/run/outcome.ts'
import { errorText, noWorseText, worseText, worseWithoutRunText } from './failure-texts.ts'
import { runCounterexample } from './shown-run.ts'
import { lockIn, requestOf, warnAbout } from './to-hold.ts'
import type { MatcherResult, HoldOptions } from './to-hold.ts'

const NAME = 'toBeNoWorseThan'

/**
 * Runs both versions with the same plans.
 *
 * @throws InputError for a value that is no lock, or an option that does not exist
 * @throws Error if there is no result: no run tested a guarantee, or only the code of the new version failed
 */
export const toBeNoWorseThan = (
  received: unknown,
  old: unknown,
  options: HoldOptions = {},
): MatcherResult => {
  const versions = { after: lockIn(NAME, received), before: lockIn(NAME, old) }
  const request = requestOf(NAME, versions.after, options)
  const result = worseHere(versions, request)
  const [worse] = result.found
  if (worse !== undefined) {
    const message = () => worseText(worse, runCounterexample(result.versions.after, worse))
    return { pass: false, message }
  }
  if (isWorseWithoutRun(result)) return { pass: false, message: () => worseWithoutRunText(result) }
  const { exitCode, whyInconclusive } = diffOutcome(result)
  const [error] = result.sums.after.firstErrors
  if (exitCode === EXIT.input && error !== undefined) {
    const plan = planForVersion(
      versions.after,
      comparedPlans(versions, request).planOf(error.run),
      request,
    )
    throw new Error(errorText(versions.after, plan, { ...error, run: error.run + 1 }))
  }
  const message = (): string => noWorseText(result, whyInconclusive)
  if (exitCode !== EXIT.held) throw new Error(message())
  warnAbout(versions.after, [result.operations?.after.sweep?.weakness, ...(result.caveats ?? [])])
  return { pass: true, message }
}
