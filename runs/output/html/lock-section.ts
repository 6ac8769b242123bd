/** The result of one lock for the page of a campaign, in the words of the terminal. */

import { basename } from 'node:path'
import { isOperation } from '#algorithms'
import { isAnswered, isDefectFound } from '../../explain/answer/answer.ts'
import { isAccepted, isViolation } from '../../commands/fuzz/fuzz-outcome.ts'
import type { ViolatedGuarantee } from '../../commands/fuzz/fuzz-request.ts'
import type { ListedViolation, LockSection, SignedText } from './campaign-page.ts'
import { EXIT } from '../../engine/run/outcome.ts'
import type { Picture } from '../../explain/story/picture/picture.ts'
import { capitalised } from '../../explain/story/wording.ts'
import { adviceText, answerText } from '../text/answer-text.ts'
import { conclusionText } from '../text/conclusion.ts'
import { causeLines, failureStepLines, headlineText } from '../text/counterexample-text.ts'
import {
  acceptingTexts,
  hasOnlyLimits,
  limitedHeadline,
  longWorkNotes,
  reassuranceOf,
} from '../text/fuzz-answer.ts'
import { coverageTexts } from '../text/fuzz-coverage.ts'
import { endedText, troublesOf } from '../text/fuzz-errors.ts'
import { oftenText, signOfFound } from '../text/fuzz-findings.ts'
import { againLine, concluded } from '../text/fuzz-text.ts'
import { verdictRowsOfCampaign } from '../text/fuzz-verdicts.ts'
import type { FuzzReportInput } from '../text/fuzz-report-input.ts'
import { coveredRows, greenHeadlineOf } from '../text/operation-text.ts'
import { profileRows, profileTitle } from '../text/profile-text.ts'
import { plainStyle } from '../text/style.ts'
import { isAlarming, signed, signOfOutcome } from '../verdict-signs.ts'
import type { Sign } from '../verdict-signs.ts'
import { explorationRows } from '../text/exploration-text.ts'

/** A sentence with its sign. */
export const withSign = (sign: Sign, text: string): SignedText => ({
  sign: signed(sign, plainStyle),
  isHarm: isAlarming(sign),
  text,
})

const WIDE = { ...plainStyle, columns: 110 }

const listedViolation = (
  { result, failures }: FuzzReportInput,
  one: ViolatedGuarantee,
): ListedViolation => {
  const { algorithm } = result
  const failure = failures.get(one)
  const excuse = isViolation(one) ? 'does not document it' : 'does not claim to tolerate that fault'
  const aside = one.decides ? '' : `; ${algorithm.name} ${excuse}`
  const hasSteps =
    failure !== undefined && (failure.evidence !== undefined || isOperation(algorithm))
  return {
    ...withSign(
      isAnswered(one) && !isDefectFound(one) ? 'limited' : signOfFound(one),
      isAnswered(one) ? capitalised(answerText(algorithm, one)) : one.guarantee,
    ),
    hasEnding: isAnswered(one),
    evidence: hasSteps ? [...causeLines(failure, WIDE), ...failureStepLines(failure, WIDE)] : [],
    cause: one.counterexample.sentence,
    // Runs are counted by guarantee, so a number would be the same for all causes.
    note: isAnswered(one)
      ? `${one.ending.name}; violates ${one.guarantee}${aside}`
      : `violated ${oftenText(result, one)}${aside}`,
    // The page is read on other machines too, so it does not name the folder of this installation.
    fix:
      one.repair && !one.repair.isOnlyRule ? adviceText(one.repair, 'locksim’s docs/') : undefined,
    file: one.html === undefined ? undefined : basename(one.html),
  }
}

/** The headline of the terminal for a finding. */
const headlineOf = (input: FuzzReportInput, one: ViolatedGuarantee): SignedText => {
  const failure = input.failures.get(one)
  if (hasOnlyLimits(input.result)) return withSign(...limitedHeadline(input.result))
  return failure === undefined
    ? conclusionOf(input)
    : withSign(signOfFound(one), headlineText(failure))
}

const GROUPS: readonly (readonly [string, (one: ViolatedGuarantee) => boolean])[] = [
  ['Defects of this lock', isDefectFound],
  [
    'Known limitations of such locks',
    (one) => isAnswered(one) && !isDefectFound(one) && isViolation(one),
  ],
  ['What happens without its assumptions', (one) => !isViolation(one)],
  ['Other violations', (one) => !isAnswered(one)],
]

/** The conclusion of the runs. Those of an interrupted campaign are not all that were asked for, so they never count as a success. */
const conclusionOf = ({ result }: FuzzReportInput): SignedText => {
  const input = concluded(result)
  const isOpen = result.stopped === 'interrupted' && input.outcome.exitCode === EXIT.held
  const outcome = isOpen
    ? { ...input.outcome, exitCode: EXIT.inconclusive, whyInconclusive: ['they were interrupted'] }
    : input.outcome
  return withSign(signOfOutcome(outcome), conclusionText({ ...input, outcome }))
}

const caveatsOf = (input: FuzzReportInput): readonly SignedText[] => {
  const { stopped, edited, answer } = input.result
  const ended = endedText(input.result)
  return [
    ...(answer.assumed.conditions ?? []).map((text) => withSign('unsure', text)),
    ...(stopped === 'interrupted'
      ? [withSign('unsure', 'the campaign was interrupted; further runs may find more')]
      : []),
    ...(edited.length === 0
      ? []
      : [withSign('unsure', `edited during the campaign: ${edited.join(', ')}`)]),
    ...(ended === undefined ? [] : [withSign('failed', ended)]),
    ...(answer.hasOwnTrouble ? troublesOf(input) : []).map(({ text }) => withSign('failed', text)),
  ]
}

const sectionOfLock = (input: FuzzReportInput, picture: Picture | undefined): LockSection => {
  const { algorithm, answer } = input.result
  const { name } = algorithm
  const [top] = answer.findings
  const { profile, exploration } = input.result.examination
  const accepting = hasOnlyLimits(input.result) ? acceptingTexts(input.result) : []
  const conclusion = conclusionOf(input)
  const reassurance = reassuranceOf(input.result)
  const isConcluded =
    top === undefined || !isViolation(top) || (top.decides && answer.exitCode === EXIT.broken)
  const showsTop = reassurance === undefined && top !== undefined && isViolation(top)
  // The conclusion on a lock whose own code failed has its name.
  const isNamed = answer.exitCode === EXIT.input
  const headline =
    top === undefined
      ? { ...conclusion, text: `${isNamed ? '' : `${name}: `}${conclusion.text}` }
      : headlineOf(input, top)
  return {
    name,
    headline: reassurance === undefined ? headline : withSign('good', reassurance),
    verdicts: verdictRowsOfCampaign(input).map(({ sign, title, text }) =>
      withSign(sign, `${title} ${text}`),
    ),
    caveats: [...(isConcluded ? [] : [conclusion]), ...caveatsOf(input)],
    worst: showsTop ? listedViolation(input, top) : undefined,
    picture: showsTop ? picture : undefined,
    profile: exploration
      ? { title: 'The exhaustive search', rows: explorationRows(exploration) }
      : profile && { title: profileTitle(algorithm), rows: profileRows(profile, algorithm) },
    notes: [
      ...longWorkNotes(input.result),
      ...(accepting.length === 0 ? [] : [accepting.join(' ')]),
    ],
    groups: GROUPS.map(([title, belongs]) => ({
      title,
      // The evidence of the first one is at the top.
      violations: answer.findings.filter(belongs).map((one) => ({
        ...listedViolation(input, one),
        ...(one === top && isViolation(one) && { evidence: [] }),
      })),
    })).filter(({ violations }) => violations.length > 0),
    coverage: [
      ...coverageTexts(input.result),
      ...(answer.hasOwnTrouble ? [] : troublesOf(input).map(({ text }) => text)),
    ],
    again: againLine(input),
  }
}

/** What differs for an operation: its stories, what a green result covers, and that a failure is accepted or not. */
const ofOperation = (
  input: FuzzReportInput,
  { headline, picture }: LockSection,
): Partial<LockSection> => {
  const { result } = input
  const { findings, warnings } = result.answer
  const open = findings.filter((one) => !isAccepted(result, one))
  const [top, ...others] = open
  const told = (one: ViolatedGuarantee): ListedViolation => {
    const listed = listedViolation(input, one)
    return { ...listed, ...withSign(open.includes(one) ? signOfFound(one) : 'aside', listed.text) }
  }
  const green = result.stopped === 'interrupted' ? undefined : greenHeadlineOf(result)
  const first = top ? headlineOf(input, top) : green && withSign(...green)
  const rows = top ? [] : coveredRows(result)
  return {
    headline: first ?? (findings.length > 0 ? conclusionOf(input) : headline),
    caveats: [...warnings.map((text) => withSign('unsure', text)), ...caveatsOf(input)],
    worst: top && told(top),
    picture: top === findings[0] ? picture : undefined,
    profile: rows.length === 0 ? undefined : { title: 'What this result covers', rows },
    groups: [
      { title: 'Also found', violations: others.map(told) },
      { title: 'Accepted', violations: findings.filter((one) => !open.includes(one)).map(told) },
    ].filter(({ violations }) => violations.length > 0),
  }
}

/** The section of a lock or an operation. `picture` is that of its first counterexample. */
export const lockSection = (input: FuzzReportInput, picture: Picture | undefined): LockSection => {
  const section = sectionOfLock(input, picture)
  return isOperation(input.result.algorithm)
    ? { ...section, ...ofOperation(input, section) }
    : section
}

/** The section of a lock that was not run. */
export const untestedSection = (name: string, why: string): LockSection => ({
  name,
  headline: withSign('unsure', `${name}: untested, because ${why}`),
  verdicts: [],
  caveats: [],
  worst: undefined,
  picture: undefined,
  profile: undefined,
  notes: [],
  groups: [],
  coverage: [],
  again: undefined,
})
