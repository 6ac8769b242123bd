/** A campaign in brief: the verdicts, and then the counterexamples of its defects, or its known limitations, or what it has covered. */

import { isOperation } from '#algorithms'
import { isAccepted, isViolation } from '../../commands/fuzz/fuzz-outcome.ts'
import type { AnsweredCampaign } from '../../commands/fuzz/fuzz-outcome.ts'
import type { ViolatedGuarantee } from '../../commands/fuzz/fuzz-request.ts'
import { isDefect } from '../../engine/endings/endings.ts'
import { given } from '../../engine/plan/defaults.ts'
import { settingsIn } from '../../engine/plan/workload-settings.ts'
import { jobErrorNotes } from '../../engine/requests/job-errors.ts'
import { EXIT } from '../../engine/run/outcome.ts'
import { isAnswered, isDefectFound } from '../../explain/answer/answer.ts'
import { statement } from '../verdict-signs.ts'
import type { Sign } from '../verdict-signs.ts'
import { conditionLines } from './answer-text.ts'
import { conclusion } from './conclusion.ts'
import { counterexampleLines, furtherLines, rowCounts } from './counterexample-text.ts'
import { evictionNotes } from './eviction-note.ts'
import {
  acceptingTexts,
  coverageText,
  hasOnlyLimits,
  limitedHeadline,
  longWorkNotes,
  reassuranceOf,
} from './fuzz-answer.ts'
import { runsText, searchToShow } from './fuzz-coverage.ts'
import { endedCommands, endedLines } from './fuzz-errors.ts'
import { signOfFound } from './fuzz-findings.ts'
import { againLine, concluded, indexLines } from './fuzz-text.ts'
import { verdictRowsOfCampaign } from './fuzz-verdicts.ts'
import type { FuzzReportInput } from './fuzz-report-input.ts'
import { limitLines, limitsIn } from './limits-text.ts'
import { verdictRowLines, withRecap } from './main-verdicts.ts'
import { coveredRows, greenHeadlineOf } from './operation-text.ts'
import { profileLines } from './profile-text.ts'
import { briefSearchText, searchTexts } from './search-text.ts'
import { commandAfter, fitted, hanging, indented, labelled } from './style.ts'
import type { Style } from './style.ts'
import { explorationLines } from './exploration-text.ts'

/** A version of the page. A terse one leaves the details of the search to `--full`. */
interface Version {
  readonly rows?: number
  readonly isTerse?: boolean
}

/** The first counterexample in full, and the others in brief. */
const failureLines = ({ failures, docs }: FuzzReportInput, { rows }: Version, style: Style) =>
  [...failures].flatMap(([one, failure], index) => [
    ...(index === 1
      ? indented(0, 'Further defects, which may follow from the first one:', style, style.paint.dim)
      : []),
    ...(index === 0 ? counterexampleLines : furtherLines)(
      failure,
      { docs, sign: signOfFound(one), ...given({ rows }) },
      style,
    ),
    '',
  ])

/** This headline, or else the conclusion of the runs. */
const headLines = (
  result: AnsweredCampaign,
  headline: readonly [Sign, string] | undefined,
  style: Style,
) => [
  ...(headline ? statement(...headline, style) : [conclusion(concluded(result), style).trimEnd()]),
  ...conditionLines(result.answer.assumed, style),
]

/** A lock without a counterexample to show: what was measured, and its known limitations. */
const measuredLines = ({ result, docs }: FuzzReportInput, style: Style): readonly string[] => {
  const { algorithm, examination, answer } = result
  const [reassurance, isLimited] = [reassuranceOf(result), hasOnlyLimits(result)]
  const headline = reassurance
    ? (['good', reassurance] as const)
    : isLimited
      ? limitedHeadline(result)
      : undefined
  return [
    ...headLines(result, headline, style),
    '',
    ...profileLines(algorithm, examination.profile, style),
    '',
    ...(isLimited && !reassurance
      ? limitLines(algorithm, limitsIn(answer.findings.filter(isViolation)), docs, style)
      : []),
    ...explorationLines(examination.exploration, style),
    '',
  ]
}

/** People take the pause of such a counterexample for the shortest. */
const isOverwriteAfterPause = ({ guarantee, counterexample }: ViolatedGuarantee): boolean =>
  guarantee === 'exclusion/effect' &&
  settingsIn(counterexample.plan.workload) === undefined &&
  (counterexample.plan.faults ?? []).some(({ kind }) => kind === 'pause')

const moreText = ({ algorithm, answer: { findings } }: AnsweredCampaign): string =>
  !algorithm.realCode?.observed.semaphore &&
  findings.some(isOverwriteAfterPause) &&
  !findings.some(isDefectFound)
    ? '--full shows each counterexample; `limit` finds the shortest pause'
    : '--full shows each counterexample and each checker, and the coverage'

const coverageLines = (result: AnsweredCampaign, isTerse: boolean): readonly string[] => {
  const search = searchToShow(result)
  return search && isTerse
    ? [coverageText(result, briefSearchText(search))]
    : [coverageText(result), ...searchTexts(search)]
}

const lockLines = (input: FuzzReportInput, version: Version, style: Style): readonly string[] => {
  const { result, failures } = input
  const { answer, stopped } = result
  const { isTerse = false } = version
  const [top, ...rest] = answer.findings
  const limits =
    failures.size === 0 ? [] : limitsIn(rest.filter(isViolation)).map(({ ending }) => ending.name)
  const isCutShort =
    top !== undefined && isAnswered(top) && stopped === 'found' && !isDefectFound(top)
  const more = isCutShort
    ? '--until defect goes on until it finds a defect of this lock'
    : moreText(result)
  return [
    ...(failures.size === 0 ? measuredLines(input, style) : failureLines(input, version, style)),
    ...(limits.length === 0
      ? []
      : indented(0, `Known limitations (see --full): ${limits.join(', ')}`, style)),
    ...(top !== undefined && answer.exitCode === EXIT.inconclusive
      ? [conclusion(concluded(result), style).trimEnd()]
      : []),
    ...(stopped === 'found' ? [] : longWorkNotes(result)).flatMap((text) =>
      indented(0, text, style),
    ),
    ...[...coverageLines(result, isTerse), ...evictionNotes(result)].flatMap((text) =>
      indented(0, text, style, style.paint.dim),
    ),
    ...endedLines(input, style, isTerse ? 'reason' : 'command'),
    ...(hasOnlyLimits(result) ? acceptingTexts(result) : []).flatMap((text, line) =>
      indented(2 * line, text, style),
    ),
    // The page has what `--full` would add.
    ...(isTerse && input.index !== undefined && !isCutShort
      ? []
      : labelled('more:', more, style, style.paint.dim)),
  ]
}

/** The other failures of an operation by name, and how to accept them all if none is a defect. */
const furtherTexts = (result: AnsweredCampaign): readonly string[] => {
  const open = result.answer.findings.filter((one) => !isAccepted(result, one))
  const names = [...new Set(open.flatMap(({ ending }) => ending?.name ?? []))]
  if (open[0]?.ending?.forgetsUnknown === true) return []
  if (!names.some(isDefect))
    return [`To live with all that was found: --accept ${[...result.accepts, ...names].join(',')}`]
  return names.length > 1 ? [`Also found: ${names.slice(1).join(', ')} (see --full)`] : []
}

const LABEL_COLUMNS = 15

/** The mildest failure of an operation, or what a green result covers. */
const operationLines = (
  input: FuzzReportInput,
  version: Version,
  style: Style,
): readonly string[] => {
  const { result, failures } = input
  const { answer, examination } = result
  const warnings = answer.warnings.flatMap((text) => statement('unsure', text, style))
  const runs = indented(
    0,
    [runsText(result), ...(answer.inputs ?? [])].join('; '),
    style,
    style.paint.dim,
  )
  if (failures.size > 0)
    return [
      ...failureLines(input, version, style),
      ...[...furtherTexts(result), ...jobErrorNotes(examination.sweep?.errors)].flatMap((text) =>
        indented(0, text, style),
      ),
      ...warnings,
      ...runs,
    ]
  return [
    ...headLines(result, greenHeadlineOf(result), style),
    ...warnings,
    ...endedLines(input, style, 'run'),
    '',
    ...coveredRows(result).flatMap(([label, text]) =>
      hanging(`  ${label.padEnd(LABEL_COLUMNS)}`, text, style),
    ),
    '',
    ...runs,
    ...endedCommands(input, `${style.paint.dim('show:')}  `),
  ]
}

/** The brief report of one lock or operation. */
export const fuzzBrief = (input: FuzzReportInput, style: Style): string => {
  const verdicts = verdictRowsOfCampaign(input)
  const [top] = input.failures.values()
  const page = (version: Version): readonly string[] => [
    ...verdictRowLines(verdicts, style),
    '',
    ...(isOperation(input.result.algorithm) ? operationLines : lockLines)(input, version, style),
    ...indexLines(input.index, style),
    ...commandAfter('again:', againLine(input), style),
  ]
  const fewerRows =
    top === undefined ? [] : rowCounts(top.story).map((rows) => ({ rows, isTerse: true }))
  return withRecap(fitted([{}, { isTerse: true }, ...fewerRows].map(page), style), verdicts, style)
}
