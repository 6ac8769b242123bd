/** A campaign on one screen: is the lock safe, what is the worst that happens, and what should change. Each further defect adds its story. */

import { fuzzOutcome } from '../../campaign/fuzz-outcome.ts'
import type { FuzzResult, ViolatedGuarantee } from '../../campaign/fuzz-request.ts'
import { highlightsOf } from '../../story/highlights.ts'
import { statement } from '../verdict-signs.ts'
import { fixLines, isAnswered, limitLines } from './answer-text.ts'
import { conclusion } from './conclusion.ts'
import { coverageText, headlineOf, isMistake } from './fuzz-answer.ts'
import {
  adviceFor,
  againLine,
  endedText,
  GUARANTEE_COLUMNS,
  indexLines,
  showLine,
  signOfFound,
} from './fuzz-text.ts'
import type { FuzzReportInput } from './fuzz-text.ts'
import { eventTable, storyText } from './story-text.ts'
import { fitsScreen, indented, pageOf } from './style.ts'
import type { Style } from './style.ts'

/** How much of a story is shown. */
interface Room {
  readonly rows: number
  readonly hasLegend: boolean
}

/** From the most to the least. Fewer rows explain nothing: a narrow terminal has to scroll. */
const ROOMS: readonly Room[] = [
  { rows: 9, hasLegend: true },
  { rows: 7, hasLegend: true },
  { rows: 7, hasLegend: false },
  { rows: 6, hasLegend: false },
  { rows: 5, hasLegend: false },
]

/** A violation with its story and its repair. */
const storyLines = (
  input: FuzzReportInput,
  one: ViolatedGuarantee,
  { rows, hasLegend }: Room,
  style: Style,
): readonly string[] => {
  const [headline = '', cause] = headlineOf(input, one)
  const story = highlightsOf(input.storyOf(one), one.guarantee, rows)
  return [
    ...statement(signOfFound(one), headline, style),
    ...(cause === undefined ? [] : indented(2, cause, style)),
    '',
    (hasLegend ? storyText : eventTable)(story, style),
    ...fixLines(adviceFor(input, one), input.docs, style),
    '',
  ]
}

/** The limits that have no story here, and the guarantees that decide and that no ending explains. */
const otherLines = (
  { algorithm }: FuzzResult,
  others: readonly ViolatedGuarantee[],
  isAfterLimit: boolean,
  style: Style,
): readonly string[] => {
  const { dim } = style.paint
  const limits = others.filter(isAnswered).map((one) => ({ ...one, sign: signOfFound(one) }))
  const unexplained = others.filter(({ decides, ending }) => decides && ending === undefined)
  return [
    ...(limits.length === 0
      ? []
      : [
          dim(`${isAfterLimit ? 'Other limits' : 'Limits'} of its kind:`),
          ...limitLines(algorithm, limits, style),
        ]),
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

const footerLines = (input: FuzzReportInput, style: Style): readonly string[] => {
  const { result, reference } = input
  const { algorithm, found, guarantee, stopped } = result
  const { dim } = style.paint
  const [top] = found
  const ended = endedText(result)
  const outcome = fuzzOutcome(result)
  const isAnswer = top !== undefined && isAnswered(top)
  const isCutShort = isAnswer && stopped === 'found' && !isMistake(top)
  return [
    ...indented(0, coverageText(result), style, dim),
    ...(ended === undefined ? [] : statement('failed', ended, style)),
    // The first line has said it, unless the violation does not decide the exit code.
    ...(isAnswer && top.decides
      ? []
      : [conclusion({ name: algorithm.name, outcome, many: true, guarantee }, style).trimEnd()]),
    // The command with a whole plan takes several lines.
    ...(top === undefined || (isAnswer && top.file === undefined)
      ? []
      : [`${dim('show:')}  ${showLine(top, reference)}`]),
    ...indexLines(input.index, style),
    ...indented(
      0,
      isCutShort
        ? 'more:  --until defect goes on until it finds a mistake of this lock'
        : 'more:  --full shows each counterexample with its command, and the coverage',
      style,
      dim,
    ),
    `${dim('again:')} ${againLine(input)}`,
  ]
}

/** The brief report of one lock. */
export const fuzzBrief = (input: FuzzReportInput, style: Style): string => {
  const { found } = input.result
  const [top, ...rest] = found
  const footer = footerLines(input, style)
  if (top === undefined) return pageOf(footer)
  const others = rest.filter((one) => !isMistake(one))
  const below = [
    ...otherLines(input.result, others, isAnswered(top) && !isMistake(top), style),
    ...footer,
  ]
  const page = (told: readonly ViolatedGuarantee[], room: Room): string =>
    pageOf([...told.flatMap((one) => storyLines(input, one, room, style)), ...below])
  const room = ROOMS.find((one) => fitsScreen(page([top], one), style)) ?? (ROOMS.at(-1) as Room)
  return page([top, ...rest.filter(isMistake)], room)
}
