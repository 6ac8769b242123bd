/** The coverage of a campaign in words: its runs, the faults that took effect, and what is missing. */

import { countOf, numeral } from '#checkers'
import { isDefectFound } from '../../explain/answer/answer.ts'
import type { AnsweredCampaign } from '../../commands/fuzz/fuzz-outcome.ts'
import {
  faultsWithoutEffect,
  wholeFaults,
  wholeVerdicts,
} from '../../commands/fuzz/whole-coverage.ts'
import { withStatedText } from '../../engine/plan/service-options.ts'
import { isScripted } from '../../engine/plan/work.ts'
import { evictionNotes } from './eviction-note.ts'
import { listed } from '../../engine/plan/wrap.ts'
import { searchTexts } from './search-text.ts'
import { endedText } from './fuzz-errors.ts'

const share = (part: number, whole: number): string =>
  whole === 0 ? '0 %' : `${Math.round((part / whole) * 100)} %`

const faultsText = (result: AnsweredCampaign): string => {
  const each = [...wholeFaults(result)].map(([kind, count]) => `${kind} ${numeral(count)}`)
  return each.length === 0 ? 'no fault took effect' : `faults that took effect: ${listed(each)}`
}

const heldText = (result: AnsweredCampaign): readonly string[] => {
  const held = wholeVerdicts(result).flatMap(({ guarantee, verdict, held: runs }) =>
    verdict === 'held' ? `${guarantee} in ${numeral(runs)}` : [],
  )
  return held.length === 0
    ? []
    : [`held in every run that tested it (evidence, not proof): ${listed(held)}`]
}

const STOPPED = {
  runs: '',
  time: ' until the time was up',
  found: ' until a violation was found',
  interrupted: ' until interrupted',
  mishaps: '; stopped after three runs in which its own code failed',
} as const

/** How many runs there were, why they ended, and in how many of them clients competed. */
export const runsText = (
  { runs, examination, answer, coverage, stopped }: AnsweredCampaign,
  detail?: string,
): string => {
  const fixed = countOf(examination.runs, 'systematic run')
  const end = `${withStatedText(answer.assumed.service)}${STOPPED[stopped]}`
  if (runs === 0 && examination.runs > 0) return `${fixed}${end}`
  const all =
    examination.runs === 0 ? countOf(runs, 'run') : `${fixed} and ${countOf(runs, 'random run')}`
  if (detail !== undefined) return `${all}${end}; ${detail}`
  return coverage.verdicts.agreement
    ? `${all}${end}`
    : `${all}${end} (${share(coverage.contended, runs)} with competing clients)`
}

/** What is missing from the answer: what its work does, limits of the lock, or smallest counterexamples. Nothing if it is complete. */
export const incompleteTexts = (result: AnsweredCampaign): readonly string[] => {
  const { unprobed, unfinished, answer } = result
  const { whyIncomplete, cutOff } = result.examination
  const unshrunk = answer.findings.filter(
    (one) => !one.counterexample.minimal && one.isRough !== true && !isScripted(one.plan),
  ).length
  return [
    ...[answer.assumed.work ?? []].flat(),
    ...(answer.inputs ?? []),
    ...answer.warnings,
    ...(whyIncomplete === undefined ? [] : [whyIncomplete]),
    ...(cutOff === 0 ? [] : [`${countOf(cutOff, 'systematic run')} reached the limit of events`]),
    ...(unprobed.length === 0 ? [] : [`its own code failed in the runs for ${listed(unprobed)}`]),
    ...(unfinished.length === 0 ? [] : [`no time was left to look for ${listed(unfinished)}`]),
    ...(unshrunk === 0 ? [] : [`not fully shrunk: ${countOf(unshrunk, 'counterexample')}`]),
  ]
}

/** How far the search went, unless it has found a defect. */
export const searchToShow = ({ examination, answer, stopped }: AnsweredCampaign) =>
  stopped === 'found' || answer.findings.some(isDefectFound) ? undefined : examination.search

/** The coverage of the campaign. */
export const coverageTexts = (result: AnsweredCampaign): readonly string[] => {
  const { cutOff } = result
  const ended = endedText(result)
  // The counts below leave out the sweep, which decides most answers on an operation.
  if (result.examination.sweep !== undefined)
    return [runsText(result), ...incompleteTexts(result), ...(ended === undefined ? [] : [ended])]
  const neverLanded = faultsWithoutEffect(result)
  const untested = wholeVerdicts(result).flatMap(({ guarantee, verdict }) =>
    verdict === 'untested' || verdict === 'inconclusive' ? guarantee : [],
  )
  return [
    runsText(result),
    ...searchTexts(searchToShow(result)),
    ...(cutOff === 0 ? [] : [`stopped at the limit of events: ${countOf(cutOff, 'run')}`]),
    faultsText(result),
    ...(neverLanded.length === 0 ? [] : [`never took effect: ${neverLanded.join(', ')}`]),
    ...heldText(result),
    ...(untested.length === 0 ? [] : [`untested: ${untested.join(', ')}`]),
    ...evictionNotes(result),
    ...incompleteTexts(result),
    ...(ended === undefined ? [] : [ended]),
  ]
}
