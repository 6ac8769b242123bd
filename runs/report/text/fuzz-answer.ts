/** The answer of a campaign in words, which the brief report and the page share. */

import { countOf } from '#checkers'
import { isDefect } from '../../endings/endings.ts'
import { hasProtectedData, untestedIn } from '../../campaign/fuzz-outcome.ts'
import type { FuzzResult, ViolatedGuarantee } from '../../campaign/fuzz-request.ts'
import { answerText, isAnswered } from './answer-text.ts'
import { incompleteTexts, runsText } from './fuzz-text.ts'
import type { FuzzReportInput } from './fuzz-text.ts'
import { listed } from './style.ts'

/** Whether a violation is a defect of this lock. */
export const isMistake = (one: ViolatedGuarantee): boolean =>
  isAnswered(one) && isDefect(one.ending.name)

/** The first line for a violation, and the cause of its story if that is another sentence. */
export const headlineOf = (input: FuzzReportInput, one: ViolatedGuarantee): readonly string[] => {
  const { algorithm, found, stopped } = input.result
  const { name } = algorithm
  const { sentence } = one.counterexample
  if (!isAnswered(one)) return [`${name}: ${sentence}`]
  const what = answerText(algorithm, one)
  if (isMistake(one)) {
    return [`${name} has ${one === found[0] ? 'a' : 'another'} mistake: ${what}.`, sentence]
  }
  // The campaign ended before it could find a defect.
  if (stopped === 'found') return [`${name}: ${what}. This is a limit of its kind.`, sentence]
  const { kind } = one.repair
  const data = kind === 'tokens' ? 'your data on its own' : 'data outside its own connection'
  const risk = kind === undefined ? what : `it does not protect ${data}`
  return [`${name}: no mistake found, but ${risk}.`, sentence]
}

/**
 * The first line for a lock that protected the data, although it violated guarantees that it does not document: their stories would read
 * as the answer. Undefined for any other result.
 */
export const reassuranceOf = (result: FuzzResult): string | undefined =>
  result.found.length > 0 && hasProtectedData(result)
    ? `${result.algorithm.name}: no mistake found, and it protected your data in these runs (evidence, not proof).`
    : undefined

/** The coverage in one sentence. */
export const coverageText = (result: FuzzResult): string => {
  const untested = untestedIn(result).filter((guarantee) => guarantee !== 'contention')
  const { neverLanded } = result.coverage
  const stuck = result.neverReleased.runs
  return [
    runsText(result),
    ...(stuck === 0 ? [] : [`a release never returned in ${countOf(stuck, 'run')}`]),
    ...(neverLanded.length === 0 ? [] : [`never took effect: ${listed(neverLanded)}`]),
    ...(untested.length === 0 ? [] : [`untested: ${listed(untested)}`]),
    ...incompleteTexts(result),
  ].join('; ')
}
