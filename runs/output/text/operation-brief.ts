/** The campaign of an operation on one screen: its mildest failure, or what a green result covers. */

import { isAccepted } from '../../commands/fuzz/fuzz-outcome.ts'
import type { AnsweredCampaign } from '../../commands/fuzz/fuzz-outcome.ts'
import type { ViolatedGuarantee } from '../../commands/fuzz/fuzz-request.ts'
import { isDefect } from '../../engine/endings/endings.ts'
import { jobErrorNotes } from '../../engine/requests/job-errors.ts'
import { highlightsOf } from '../../explain/story/highlights.ts'
import type { Story } from '../../explain/story/story.ts'
import { statement } from '../verdict-signs.ts'
import { conditionLines, fixLines } from './answer-text.ts'
import { conclusion } from './conclusion.ts'
import { headlineOf } from './fuzz-answer.ts'
import {
  againLine,
  concluded,
  endedCommands,
  endedLines,
  indexLines,
  runsText,
  showLine,
} from './fuzz-text.ts'
import type { FuzzReportInput } from './fuzz-text.ts'
import { coveredRows, greenHeadlineOf } from './operation-text.ts'
import { storyText } from './story-text.ts'
import { fitsScreen, hanging, indented, pageOf } from './style.ts'
import type { Style } from './style.ts'

const LABEL_COLUMNS = 15

/** The rows of the story to try, until the report fits the screen. */
const STORY_ROWS = [14, 12, 11, 10, 9, 8, 7, 6]

const greenLines = (input: FuzzReportInput, style: Style): readonly string[] => {
  const { result } = input
  const headline = greenHeadlineOf(result)
  return [
    ...(headline
      ? statement(...headline, style)
      : [conclusion(concluded(result), style).trimEnd()]),
    ...conditionLines(result.answer.assumed, style),
    ...result.answer.warnings.flatMap((text) => statement('unsure', text, style)),
    ...endedLines(input, style, 'run'),
    '',
    ...coveredRows(result).flatMap(([label, text]) =>
      hanging(`  ${label.padEnd(LABEL_COLUMNS)}`, text, style),
    ),
    '',
  ]
}

/** The other failures by name, and how to accept them all if none is a defect. */
const furtherTexts = (
  { accepts }: AnsweredCampaign,
  open: readonly ViolatedGuarantee[],
): readonly string[] => {
  const names = [...new Set(open.flatMap(({ ending }) => ending?.name ?? []))]
  if (open[0]?.ending?.forgetsUnknown === true) return []
  if (!names.some(isDefect))
    return [`To live with all that was found: --accept ${[...accepts, ...names].join(',')}`]
  return names.length > 1 ? [`Also found: ${names.slice(1).join(', ')} (see --full)`] : []
}

/** The brief report of one operation. */
export const operationBrief = (input: FuzzReportInput, style: Style): string => {
  const { result, docs, reference, index } = input
  const { dim } = style.paint
  const open = result.answer.findings.filter((one) => !isAccepted(result, one))
  const [top] = open
  const footer = [
    ...indented(0, [runsText(result), ...(result.answer.inputs ?? [])].join('; '), style, dim),
    ...(top?.file === undefined ? [] : [`${dim('show:')}  ${showLine(top, reference)}`]),
    ...(top === undefined ? endedCommands(input, `${dim('show:')}  `) : []),
    ...indexLines(index, style),
    `${dim('again:')} ${againLine(input)}`,
  ]
  if (top === undefined) return pageOf([...greenLines(input, style), ...footer])
  const page = (rows: number): string =>
    pageOf([
      ...statement(...headlineOf(result, top), style),
      ...conditionLines(result.answer.assumed, style),
      '',
      storyText(highlightsOf(input.stories.get(top) as Story, top.guarantee, rows), style),
      ...fixLines(top.repair, docs, style),
      ...[
        ...furtherTexts(result, open),
        ...jobErrorNotes(result.examination.sweep?.errors),
      ].flatMap((text) => indented(0, text, style)),
      ...result.answer.warnings.flatMap((text) => statement('unsure', text, style)),
      ...footer,
    ])
  const pages = STORY_ROWS.map(page)
  return pages.find((text) => fitsScreen(text, style)) ?? (pages.at(-1) as string)
}
