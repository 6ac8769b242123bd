/** A campaign on one screen: is the lock safe, what is the worst that happens, and what should change. Each further defect adds its story. */

import { isAnswered, isMistake } from '../../answer/answer.ts'
import type { AnsweredCampaign } from '../../campaign/fuzz-outcome.ts'
import type { ViolatedGuarantee } from '../../campaign/fuzz-request.ts'
import { settingsIn } from '../../plan/workload-settings.ts'
import { highlightsOf } from '../../story/highlights.ts'
import type { Story } from '../../story/story.ts'
import { statement } from '../verdict-signs.ts'
import { fixLines, limitLines } from './answer-text.ts'
import { conclusion } from './conclusion.ts'
import { coverageText, headlineOf, reassuranceOf } from './fuzz-answer.ts'
import {
  againLine,
  concluded,
  endedText,
  GUARANTEE_COLUMNS,
  indexLines,
  showLine,
  signOfFound,
} from './fuzz-text.ts'
import type { FuzzReportInput } from './fuzz-text.ts'
import { eventTable, storyText } from './story-text.ts'
import { fitsScreen, hanging, indented, pageOf } from './style.ts'
import type { Style } from './style.ts'

/** How much of a report is shown. */
interface Room {
  readonly rows: number
  readonly hasLegend: boolean
  /** What else is left out. `--full` has it all. */
  readonly without?: readonly Part[]
}

type Part = 'details' | 'hints' | 'gaps' | 'limits'

const isWithout = ({ without = [] }: Room, part: Part): boolean => without.includes(part)

/** For a terminal that has to scroll anyway. Fewer rows explain nothing. */
const SMALL: Room = { rows: 5, hasLegend: false }

/** From the most to the least. */
const ROOMS: readonly Room[] = [
  { rows: 9, hasLegend: true },
  { rows: 7, hasLegend: true },
  { rows: 7, hasLegend: false },
  { rows: 6, hasLegend: false },
  SMALL,
  { ...SMALL, without: ['details'] },
  { ...SMALL, without: ['details', 'hints'] },
  { ...SMALL, without: ['details', 'hints', 'gaps'] },
  { ...SMALL, without: ['details', 'hints', 'limits'] },
  { ...SMALL, without: ['details', 'hints', 'limits', 'gaps'] },
]

/** A violation with its story and its repair. */
const storyLines = (
  input: FuzzReportInput,
  one: ViolatedGuarantee,
  room: Room,
  style: Style,
): readonly string[] => {
  const { rows, hasLegend } = room
  const [headline = '', cause] = headlineOf(input, one)
  const story = highlightsOf(input.stories.get(one) as Story, one.guarantee, rows)
  return [
    ...statement(signOfFound(one), headline, style),
    ...(cause === undefined ? [] : indented(2, cause, style)),
    '',
    (hasLegend ? storyText : eventTable)(story, style),
    ...fixLines(one.repair, input.docs, style, { isBrief: isWithout(room, 'details') }),
    '',
  ]
}

/** The limits that have no story here, and the guarantees that decide and that no ending explains. */
const otherLines = (
  { algorithm }: AnsweredCampaign,
  others: readonly ViolatedGuarantee[],
  { isAfterLimit, room }: { readonly isAfterLimit: boolean; readonly room: Room },
  style: Style,
): readonly string[] => {
  const { dim } = style.paint
  const limits = others.filter(isAnswered).map((one) => ({ ...one, sign: signOfFound(one) }))
  const names = [...new Set(limits.map(({ ending }) => ending.name))]
  const title = `${isAfterLimit ? 'Other limits' : 'Limits'} of its kind:`
  const unexplained = others.filter(({ decides, ending }) => decides && ending === undefined)
  return [
    ...(limits.length === 0
      ? []
      : isWithout(room, 'limits')
        ? indented(0, `${title} ${names.join(', ')} (see --full)`, style)
        : [dim(title), ...limitLines(algorithm, limits, style)]),
    ...(unexplained.length === 0 ? [] : [dim('Also violated:')]),
    ...unexplained.flatMap((one) =>
      statement(
        signOfFound(one),
        `${one.guarantee.padEnd(GUARANTEE_COLUMNS)}${one.counterexample.sentence}`,
        style,
      ),
    ),
  ]
}

const coverageLines = (
  { result }: FuzzReportInput,
  room: Room,
  style: Style,
): readonly string[] => {
  const ended = endedText(result, { isBrief: isWithout(room, 'details') })
  return [
    ...indented(0, coverageText(result), style, style.paint.dim),
    ...(ended === undefined ? [] : statement('failed', ended, style)),
  ]
}

/** People take the pause of such a story for the shortest. */
const isOverwriteAfterPause = ({ guarantee, counterexample }: ViolatedGuarantee): boolean =>
  guarantee === 'exclusion/effect' &&
  settingsIn(counterexample.plan.workload) === undefined &&
  (counterexample.plan.faults ?? []).some(({ kind }) => kind === 'pause')

/** The lines that lead to more: the page, the next option, and the command itself. */
const lastLines = (input: FuzzReportInput, hasHints: boolean, style: Style): readonly string[] => {
  const { dim } = style.paint
  const [top] = input.result.answer.findings
  const isCutShort =
    top !== undefined && isAnswered(top) && input.result.stopped === 'found' && !isMistake(top)
  const more = isCutShort
    ? 'more:  --until defect goes on until it finds a mistake of this lock'
    : top !== undefined && isOverwriteAfterPause(top)
      ? 'more:  --full shows each counterexample; `limit` finds the shortest pause'
      : 'more:  --full shows each counterexample with its command, and the coverage'
  return [
    ...indexLines(input.index, style),
    ...(hasHints || isCutShort ? indented(0, more, style, dim) : []),
    `${dim('again:')} ${againLine(input)}`,
  ]
}

const footerLines = (input: FuzzReportInput, room: Room, style: Style): readonly string[] => {
  const { result, reference, index } = input
  const [top] = result.answer.findings
  const isAnswer = top !== undefined && isAnswered(top)
  const hasHints = !isWithout(room, 'hints')
  // The command with a whole plan takes several lines, and the page leads to the same run.
  const isShown =
    top !== undefined && (!isAnswer || top.file !== undefined) && (hasHints || index === undefined)
  return [
    ...coverageLines(input, room, style),
    // The first line has said it, unless the violation does not decide the exit code.
    ...(isAnswer && top.decides ? [] : [conclusion(concluded(result), style).trimEnd()]),
    ...(isShown ? [`${style.paint.dim('show:')}  ${showLine(top, reference)}`] : []),
    ...lastLines(input, hasHints, style),
  ]
}

/** The report of a lock that protected the data: what else it violated needs no story. */
const reassuringPage = (input: FuzzReportInput, headline: string, style: Style): string =>
  pageOf([
    ...statement('good', headline, style),
    '',
    conclusion(concluded(input.result), style).trimEnd(),
    ...input.result.answer.findings.flatMap(({ guarantee, counterexample }) =>
      hanging(`  ${guarantee.padEnd(GUARANTEE_COLUMNS)}`, counterexample.sentence, style),
    ),
    ...coverageLines(input, SMALL, style),
    ...lastLines(input, true, style),
  ])

/** The brief report of one lock. */
export const fuzzBrief = (input: FuzzReportInput, style: Style): string => {
  const [top, ...rest] = input.result.answer.findings
  if (top === undefined) return pageOf(footerLines(input, SMALL, style))
  const reassurance = reassuranceOf(input.result)
  if (reassurance !== undefined) return reassuringPage(input, reassurance, style)
  const others = rest.filter((one) => !isMistake(one))
  const page = (told: readonly ViolatedGuarantee[], room: Room): string => {
    const text = pageOf([
      ...told.flatMap((one) => storyLines(input, one, room, style)),
      ...otherLines(
        input.result,
        others,
        { isAfterLimit: isAnswered(top) && !isMistake(top), room },
        style,
      ),
      ...footerLines(input, room, style),
    ])
    return isWithout(room, 'gaps') ? text.replaceAll(/\n+/g, '\n') : text
  }
  const room = ROOMS.find((one) => fitsScreen(page([top], one), style)) ?? SMALL
  const mistakes = rest.filter(isMistake)
  // Several stories need more than a screen anyway.
  const isLong = mistakes.length > 0 && room.without !== undefined
  return page([top, ...mistakes], isLong ? SMALL : room)
}
