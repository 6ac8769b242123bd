/** A campaign on one screen: whether the lock has a defect, what was measured, and what should change. */

import { isOperation } from '#algorithms'
import { isAnswered, isDefectFound } from '../../explain/answer/answer.ts'
import type { AnsweredCampaign } from '../../commands/fuzz/fuzz-outcome.ts'
import type { ViolatedGuarantee } from '../../commands/fuzz/fuzz-request.ts'
import { withShortTimes } from '../../engine/plan/time-words.ts'
import { settingsIn } from '../../engine/plan/workload-settings.ts'
import { EXIT } from '../../engine/run/outcome.ts'
import { highlightsOf } from '../../explain/story/highlights.ts'
import type { Story } from '../../explain/story/story.ts'
import { statement } from '../verdict-signs.ts'
import { conditionLines, fixLines } from './answer-text.ts'
import { conclusion } from './conclusion.ts'
import { evictionNotes } from './eviction-note.ts'
import { evidenceLines } from './evidence-text.ts'
import type { CodeShown } from './frame-text.ts'
import {
  acceptingTexts,
  coverageText,
  hasOnlyLimits,
  headlineOf,
  longWorkNotes,
  reassuranceOf,
} from './fuzz-answer.ts'
import {
  againLine,
  concluded,
  endedLines,
  GUARANTEE_COLUMNS,
  indexLines,
  searchToShow,
  showLine,
  signOfFound,
} from './fuzz-text.ts'
import type { FuzzReportInput } from './fuzz-text.ts'
import { limitLines, limitsIn } from './limits-text.ts'
import { profileLines } from './profile-text.ts'
import { storyText } from './story-text.ts'
import { fitsScreen, hanging, indented, pageOf } from './style.ts'
import type { Style } from './style.ts'
import { operationBrief } from './operation-brief.ts'
import { briefSearchText, searchTexts } from './search-text.ts'

type Without = readonly (
  'command' | 'details' | 'hints' | 'gaps' | 'counts' | 'effects' | 'context' | 'earlier' | 'code'
)[]

/** What a report leaves out, in this order, until it fits the screen. Never the cause of a finding. */
const SHORTER: readonly Without[] = [
  ['command'],
  ['context'],
  ['details'],
  ['details', 'hints'],
  ['details', 'gaps'],
  ['details', 'hints', 'gaps'],
  ['details', 'hints', 'gaps', 'counts'],
  ['details', 'hints', 'gaps', 'counts', 'effects'],
  ['details', 'hints', 'gaps', 'counts', 'effects', 'earlier'],
  ['details', 'hints', 'gaps', 'counts', 'effects', 'code'],
]

const codeShown = (without: Without): CodeShown => {
  if (without.includes('code')) return 'none'
  if (without.includes('earlier')) return 'last'
  return without.some((one) => one !== 'command') ? 'statements' : 'context'
}

/** With fewer rows, a story would lose its cause. */
const STORY_ROWS = 9

/** A defect with its evidence and its repair. */
const defectLines = (
  { result, docs }: FuzzReportInput,
  one: ViolatedGuarantee,
  style: Style,
  without: Without,
) => {
  const { faults = [], clocks } = one.counterexample.plan
  const calm = faults.length === 0 && clocks === undefined ? ' No fault is needed.' : ''
  const [sign, headline] = headlineOf(result, one)
  return [
    ...statement(sign, `${headline}${calm}`, style),
    ...conditionLines(result.answer.assumed, style),
    '',
    // A cause says what the requests did.
    ...evidenceLines(
      one.evidence,
      style,
      !without.includes('effects') || one.repair?.cause === undefined,
    ),
    '',
    ...fixLines(one.repair, docs, style, { code: codeShown(without) }),
    '',
  ]
}

/** Further defects may follow from the first one, so they get no evidence here. */
const furtherDefectLines = (
  { result, docs }: FuzzReportInput,
  one: ViolatedGuarantee,
  style: Style,
) => {
  const [sign, headline] = headlineOf(result, one)
  const line = one.evidence?.findLast(({ request }) => request !== undefined)?.request?.line
  return [
    ...statement(sign, typeof line === 'string' ? `${headline} See ${line}.` : headline, style),
    ...fixLines(one.repair, docs, style, { code: 'none' }),
  ]
}

/** Any other violation with its story and its repair. */
const storyLines = (input: FuzzReportInput, one: ViolatedGuarantee, style: Style) => [
  ...statement(...headlineOf(input.result, one), style),
  ...conditionLines(input.result.answer.assumed, style),
  ...(isAnswered(one) ? indented(2, withShortTimes(one.counterexample.sentence), style) : []),
  '',
  storyText(highlightsOf(input.stories.get(one) as Story, one.guarantee, STORY_ROWS), style),
  ...fixLines(one.repair, input.docs, style),
  '',
]

/** A lock with limits and no defect. */
const limitedLines = ({ result, docs }: FuzzReportInput, top: ViolatedGuarantee, style: Style) => [
  ...statement(...headlineOf(result, top), style),
  ...conditionLines(result.answer.assumed, style),
  '',
  ...profileLines(result.algorithm, result.examination.profile, style),
  '',
  ...limitLines(result.algorithm, limitsIn(result.answer.findings), docs, style),
  '',
]

/** A lock that protected the data: what else it violated needs no story. */
const reassuringLines = ({ result }: FuzzReportInput, headline: string, style: Style) => [
  ...statement('good', headline, style),
  ...conditionLines(result.answer.assumed, style),
  '',
  ...profileLines(result.algorithm, result.examination.profile, style),
  '',
  conclusion(concluded(result), style).trimEnd(),
  ...result.answer.findings.flatMap(({ guarantee, counterexample }) =>
    hanging(
      `  ${guarantee.padEnd(GUARANTEE_COLUMNS)}`,
      withShortTimes(counterexample.sentence),
      style,
    ),
  ),
]

/** The first finding in full, and the others in brief. */
const violatedLines = (
  input: FuzzReportInput,
  top: ViolatedGuarantee,
  style: Style,
  without: Without,
) => {
  const rest = input.result.answer.findings.slice(1)
  const limits = limitsIn(rest).map(({ ending }) => ending.name)
  return [
    ...(isDefectFound(top) ? defectLines : storyLines)(input, top, style, without),
    ...rest.filter(isDefectFound).flatMap((one) => furtherDefectLines(input, one, style)),
    '',
    ...(limits.length === 0
      ? []
      : indented(0, `Limits of such locks: ${limits.join(', ')} (see --full)`, style)),
  ]
}

/** Guarantees that decide, and that no ending explains. */
const unexplainedLines = ({ answer }: AnsweredCampaign, style: Style): readonly string[] => {
  const lines = answer.findings
    .filter(({ decides, ending }, index) => index > 0 && decides && ending === undefined)
    .flatMap((one) =>
      statement(
        signOfFound(one),
        `${one.guarantee.padEnd(GUARANTEE_COLUMNS)}${withShortTimes(one.counterexample.sentence)}`,
        style,
      ),
    )
  return lines.length === 0 ? [] : [style.paint.dim('Also violated:'), ...lines]
}

const findingLines = (
  input: FuzzReportInput,
  without: Without,
  style: Style,
): readonly string[] => {
  const { result } = input
  const [top] = result.answer.findings
  const ending = conclusion(concluded(result), style).trimEnd()
  if (top === undefined)
    return [
      ending,
      ...conditionLines(result.answer.assumed, style),
      ...profileLines(result.algorithm, result.examination.profile, style),
    ]
  const reassurance = reassuranceOf(result)
  if (reassurance !== undefined) return reassuringLines(input, reassurance, style)
  // The first line has said it, unless that violation does not decide the exit code.
  const isSaid = isAnswered(top) && top.decides && result.answer.exitCode !== EXIT.inconclusive
  return [
    ...(hasOnlyLimits(result) ? limitedLines : violatedLines)(input, top, style, without),
    ...unexplainedLines(result, style),
    ...(isSaid ? [] : [ending]),
  ]
}

/** People take the pause of such a story for the shortest. */
const isOverwriteAfterPause = ({ guarantee, counterexample }: ViolatedGuarantee): boolean =>
  guarantee === 'exclusion/effect' &&
  settingsIn(counterexample.plan.workload) === undefined &&
  (counterexample.plan.faults ?? []).some(({ kind }) => kind === 'pause')

const moreText = ({ algorithm, answer: { findings } }: AnsweredCampaign): string =>
  !algorithm.realCode?.observed.semaphore &&
  findings.some(isOverwriteAfterPause) &&
  !findings.some(isDefectFound)
    ? '--full shows each counterexample; `limit` finds the shortest pause'
    : '--full shows each counterexample with its command, and the coverage'

const coverageLines = (result: AnsweredCampaign, without: Without): readonly string[] => {
  const search = searchToShow(result)
  return search && without.includes('counts')
    ? [coverageText(result, briefSearchText(search))]
    : [coverageText(result), ...searchTexts(search)]
}

const footerLines = (input: FuzzReportInput, without: Without, style: Style): readonly string[] => {
  const { result, reference, index } = input
  const { dim } = style.paint
  const [top] = result.answer.findings
  const hasHints = !without.includes('hints')
  const isAnswer = top !== undefined && isAnswered(top)
  const isCutShort = isAnswer && result.stopped === 'found' && !isDefectFound(top)
  const more = isCutShort
    ? '--until defect goes on until it finds a defect of this lock'
    : moreText(result)
  // The command with a whole plan takes several lines, and the page leads to the same run.
  const isShown =
    top !== undefined &&
    reassuranceOf(result) === undefined &&
    (!isAnswer || top.file !== undefined) &&
    (hasHints || index === undefined)
  const ended = without.includes('details') ? 'reason' : without.length > 0 ? 'run' : 'command'
  const accepting = hasOnlyLimits(result) ? acceptingTexts(result) : []
  return [
    ...(result.stopped === 'found' ? [] : longWorkNotes(result)).flatMap((text) =>
      indented(0, text, style),
    ),
    ...[...coverageLines(result, without), ...evictionNotes(result)].flatMap((text) =>
      indented(0, text, style, dim),
    ),
    ...endedLines(input, style, ended),
    ...accepting.flatMap((text, line) => indented(2 * line, text, style)),
    ...(isShown ? [`${dim('show:')}  ${showLine(top, reference)}`] : []),
    ...indexLines(index, style),
    ...(hasHints || isCutShort ? indented(0, `more:  ${more}`, style, dim) : []),
    `${dim('again:')} ${againLine(input)}`,
  ]
}

/** The brief report of one lock. */
export const fuzzBrief = (input: FuzzReportInput, style: Style): string => {
  if (isOperation(input.result.algorithm)) return operationBrief(input, style)
  const page = (without: Without): string =>
    pageOf([
      ...findingLines(input, without, style),
      ...footerLines(input, without, style),
    ]).replaceAll(/\n\n+/g, without.includes('gaps') ? '\n' : '\n\n')
  return (
    [page([]), ...SHORTER.map(page)].find((text) => fitsScreen(text, style)) ?? page(['effects'])
  )
}
