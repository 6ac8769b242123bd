/** The answer of a campaign in words, which the brief report and the page share. */

import { countOf } from '#checkers'
import { isAnswered, isMistake } from '../../answer/answer.ts'
import type { AnsweredCampaign } from '../../campaign/fuzz-outcome.ts'
import type { ViolatedGuarantee } from '../../campaign/fuzz-request.ts'
import { answerText } from './answer-text.ts'
import { incompleteTexts, runsText } from './fuzz-text.ts'
import type { FuzzReportInput } from './fuzz-text.ts'
import { listed } from './style.ts'

/** The first line for a violation, and the cause of its story if that is another sentence. */
export const headlineOf = (input: FuzzReportInput, one: ViolatedGuarantee): readonly string[] => {
  const { algorithm, answer, stopped } = input.result
  const { name } = algorithm
  const { sentence } = one.counterexample
  if (!isAnswered(one)) return [`${name}: ${sentence}`]
  const what = answerText(algorithm, one)
  if (isMistake(one)) {
    return [
      `${name} has ${one === answer.findings[0] ? 'a' : 'another'} mistake: ${what}.`,
      sentence,
    ]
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
export const reassuranceOf = (result: AnsweredCampaign): string | undefined =>
  result.answer.findings.length > 0 && result.answer.hasProtectedData
    ? `${result.algorithm.name}: no mistake found, and it protected your data in these runs (evidence, not proof).`
    : undefined

/** The coverage in one sentence. */
export const coverageText = (result: AnsweredCampaign): string => {
  const { untested } = result.answer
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
