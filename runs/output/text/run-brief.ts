/** One run in brief: its verdicts, the steps that explain them, advice, and how to repeat it. */

import { KIND_WORDS } from '../../engine/plan/run-kinds.ts'
import { withShortTimes } from '../../engine/plan/time-words.ts'
import { failureIn } from '../../explain/story/failure.ts'
import { highlightsOf } from '../../explain/story/highlights.ts'
import { nearMissEvents, nearMissText } from '../../explain/story/near-miss.ts'
import type { Story } from '../../explain/story/story.ts'
import { signOfOutcome, statement } from '../verdict-signs.ts'
import { conditionLines } from './answer-text.ts'
import { conclusionText } from './conclusion.ts'
import { counterexampleLines, highlightLines, noteLines, rowCounts } from './counterexample-text.ts'
import { verdictRowLines, withRecap } from './main-verdicts.ts'
import { doubtLines, fencingLines, verdictRowsOfRun } from './run-report.ts'
import type { RunReportInput } from './run-report.ts'
import { commandAfter, fitted, indented, labelled } from './style.ts'
import type { Style } from './style.ts'
import { cellOfRunLines } from './table-row-text.ts'

/** Another way to show the events that explain a run. */
export interface OwnSteps {
  /** Shows them without this many of the parts that can be left out. */
  readonly show: (highlights: Story, leftOut: number) => string
  /** The most events to show. */
  readonly rows: number
  /** How many parts can be left out if the page would be too long. */
  readonly optional: number
}

/** What the verdicts assume, or do not cover. */
const caveatLines = (
  { answer, remarks = [], cell }: RunReportInput,
  style: Style,
): readonly string[] => [
  ...[answer.assumed.work ?? [], answer.inputs ?? []]
    .flat()
    .flatMap((text) => indented(0, text, style, style.paint.dim)),
  ...answer.warnings.flatMap((text) => statement('unsure', text, style)),
  ...remarks.flatMap(({ kind, message }) =>
    kind === 'process-ended' ? statement('failed', message, style) : [],
  ),
  ...cellOfRunLines(cell, style),
]

const withoutViolation = (input: RunReportInput, style: Style): readonly string[] => {
  const { setup, answer, story } = input
  const { name } = setup.lock
  const cutOff = answer.cutOff === undefined ? '' : `, ${answer.cutOff}`
  const headline = withShortTimes(`${name}${cutOff}: ${conclusionText({ name, outcome: answer })}`)
  return [
    ...statement(signOfOutcome(answer), headline, style),
    ...conditionLines(answer.assumed, style),
    ...(story.nearMiss === undefined
      ? []
      : statement('aside', nearMissText(story.nearMiss), style)),
    ...(answer.assumed.processes ?? []).flatMap((text) => indented(2, text, style)),
  ]
}

/** What a run with a violation says besides it. */
const notesOn = (input: RunReportInput, style: Style): readonly string[] => {
  const { cutOff, broken, whyInconclusive } = input.answer
  return [
    ...fencingLines(input, style),
    ...(cutOff === undefined ? [] : noteLines(withShortTimes(`This run was ${cutOff}.`), style)),
    ...(broken.length > 0 || whyInconclusive.length === 0
      ? []
      : statement('unsure', `inconclusive: ${whyInconclusive.join(', ')}`, style)),
  ]
}

/** The brief report. To fit on one screen it leaves out steps, but none that the headline needs. */
export const runBrief = (input: RunReportInput, style: Style, own?: OwnSteps): string => {
  const { setup, answer, repeat, story, docs } = input
  const failure = failureIn(input, story)
  const verdicts = verdictRowsOfRun(input)
  const named = failure?.named ?? (story.nearMiss ? nearMissEvents(story.rows, story.nearMiss) : [])
  const sign =
    answer.isSavedByFencing && answer.broken.length > 0 ? 'limited' : signOfOutcome(answer)
  const page = (rows: number, leftOut = 0): readonly string[] => {
    const highlights = highlightsOf(story, failure?.guarantee, rows, named)
    const steps = own?.show(highlights, leftOut).trimEnd().split('\n')
    return [
      ...verdictRowLines(verdicts, style),
      '',
      ...(failure?.ending === undefined ? doubtLines(input, style) : []),
      ...(failure === undefined
        ? [
            ...withoutViolation(input, style),
            '',
            ...(steps ?? highlightLines(story, highlights, style, { hasFull: true })),
            '',
          ]
        : counterexampleLines(
            failure,
            { docs, sign, rows, steps, hasFull: true, notes: notesOn(input, style) },
            style,
          )),
      ...caveatLines(input, style),
      ...(input.isSaved === true && answer.broken.length > 0
        ? labelled(
            'more:',
            `\`replay\` runs the ${KIND_WORDS[setup.lock.kind].code} to find a repair`,
            style,
          )
        : []),
      ...commandAfter('again:', repeat, style),
    ]
  }
  const counts = rowCounts(story, own?.rows)
  function* versions() {
    for (const rows of counts) yield page(rows)
    for (let leftOut = 1; leftOut <= (own?.optional ?? 0); leftOut++)
      yield page(counts.at(-1) ?? 0, leftOut)
  }
  return withRecap(fitted(versions(), style), verdicts, style)
}
