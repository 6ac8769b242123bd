/** The report of a comparison: the conclusion, the simplest difference with its story, and the others in a line each. */

import { countOf } from '#checkers'
import type { FoundDifference } from '../../commands/diff/diff-tasks.ts'
import type { DiffResult } from '../../commands/diff/diff-versions.ts'
import { isScripted } from '../../engine/plan/work.ts'
import { listed } from '../../engine/plan/wrap.ts'
import { highlightsOf } from '../../explain/story/highlights.ts'
import type { Story } from '../../explain/story/story.ts'
import {
  aboutDifference,
  changeTexts,
  differenceText,
  diffSummary,
  showCommand,
  signOfDifference,
  similarText,
} from '../diff-report.ts'
import type { DiffReportInput } from '../diff-report.ts'
import { statement } from '../verdict-signs.ts'
import { fixLines } from './answer-text.ts'
import { evidenceLines } from './evidence-text.ts'
import { GUARANTEE_COLUMNS } from './fuzz-text.ts'
import { searchTexts } from './search-text.ts'
import { eventTable, storyText } from './story-text.ts'
import { fitsScreen, indented, pageOf } from './style.ts'
import type { Style } from './style.ts'

/** The additional input for the text. */
export interface DiffTextInput extends DiffReportInput {
  /** Whether to show the story of each difference. */
  readonly full: boolean
  /** The folder of the documentation, e.g. `docs/`. */
  readonly docs: string
}

/** What a report leaves out to fit the screen. With `rows`, its story has no legend. */
interface Shortening {
  readonly rows?: number
  readonly without?: readonly ('command' | 'gaps' | 'effects' | 'code')[]
}

const FEWER_ROWS: readonly Shortening[] = [{ rows: 7 }, { rows: 6 }, { rows: 5 }]

/** The steps of evidence all stay. The command of a fixed run takes six lines, so it goes first. */
const LESS_AROUND_EVIDENCE: readonly Shortening[] = [
  { rows: 5, without: ['command'] },
  { rows: 5, without: ['command', 'gaps'] },
  { rows: 5, without: ['command', 'gaps', 'effects'] },
  { rows: 5, without: ['command', 'gaps', 'effects', 'code'] },
]

const hasEvidence = ({ counterexample, evidence }: FoundDifference): boolean =>
  isScripted(counterexample.plan) && evidence !== undefined

const showLines = (
  difference: FoundDifference,
  { references, htmlOf }: DiffTextInput,
  { paint: { dim } }: Style,
): readonly string[] => {
  const show = showCommand(difference, references)
  const html = htmlOf?.(difference)
  return [
    ...(show === undefined ? [] : [`${dim('show:')}  ${show}`]),
    ...(html === undefined ? [] : [`${dim('html:')}  ${html}`]),
  ]
}

/** A difference with the events that explain it. */
const storyLines = (
  difference: FoundDifference,
  { result, stories }: DiffTextInput,
  style: Style,
  { rows, without = [] }: Shortening = {},
): readonly string[] => {
  const { failing, guarantee, counterexample, byName } = difference
  const { name } = result.versions[failing]
  const isQuoted = hasEvidence(difference)
  // Evidence says all that the sentence says.
  const hasSentence = byName && !(isQuoted && rows !== undefined)
  return [
    ...statement(
      signOfDifference(difference),
      `${name}: ${differenceText(result, difference)}`,
      style,
    ),
    ...(hasSentence ? indented(2, counterexample.sentence, style) : []),
    '',
    isQuoted
      ? pageOf(evidenceLines(difference.evidence, style, !without.includes('effects')))
      : (rows === undefined ? storyText : eventTable)(
          {
            ...highlightsOf(stories.get(difference) as Story, guarantee, rows),
            isBrief: rows !== undefined,
          },
          style,
        ),
  ]
}

/** Differences in a line or two each. */
const listLines = (
  title: string,
  differences: readonly FoundDifference[],
  { result }: DiffTextInput,
  style: Style,
): readonly string[] =>
  differences.length === 0
    ? []
    : [
        style.paint.dim(title),
        ...differences.flatMap((difference) =>
          statement(
            difference.failing === 'after' ? signOfDifference(difference) : 'good',
            `${aboutDifference(difference).padEnd(GUARANTEE_COLUMNS)}${differenceText(result, difference)}`,
            style,
          ),
        ),
        '',
      ]

const STOPPED = {
  runs: '',
  time: ' until the time was up',
  interrupted: ' until interrupted',
  mishaps: '; stopped after three runs in which the code of a version failed',
} as const

/** How many plans there were, and why there were no more. */
export const plansText = ({ runs, stopped, preparedLeftOut, operations }: DiffResult): string =>
  operations
    ? `${countOf(operations.before.runs + operations.after.runs, 'fixed run')}, and ${countOf(runs, 'random run')} of each version${STOPPED[stopped]}`
    : `${countOf(runs, 'plan')} with both versions${STOPPED[stopped]}${preparedLeftOut === 0 ? '' : `; ${countOf(preparedLeftOut, 'prepared plan')} left out`}`

export const diffReport = (input: DiffTextInput, style: Style): string => {
  const { result, names, isUnchanged, repeat, full } = input
  const { dim } = style.paint
  const { sign, conclusion, worse, better, changes, shared } = diffSummary(input)
  const answer = statement(sign, `${result.versions.after.name} ${conclusion}`, style)
  if (isUnchanged) return pageOf(answer)
  const [top] = worse
  // The conclusion on an operation says all that this list would.
  const others = result.operations === undefined ? worse.slice(1) : []
  const stories = (shortening: Shortening): readonly string[] =>
    full
      ? [...worse, ...changes, ...better].flatMap((difference) => [
          ...storyLines(difference, input, style),
          ...indented(0, similarText(difference, names), style, dim),
          ...showLines(difference, input, style),
          '',
        ])
      : top === undefined
        ? []
        : [
            ...storyLines(top, input, style, shortening),
            ...listLines('also new:', others, input, style),
          ]
  const changed = changeTexts(input)
  const counts = [
    plansText(result),
    ...(full || top === undefined ? [] : [similarText(top, names)]),
    ...(shared.length === 0 ? [] : [`violated by both: ${listed(shared)}`]),
  ].join('; ')
  const below = ({ without = [] }: Shortening) => [
    ...(full ? [] : listLines('no longer found:', better, input, style)),
    ...changed.flatMap((text) => statement('aside', text, style)),
    ...(changed.length === 0 ? [] : ['']),
    ...[counts, ...(sign === 'good' ? searchTexts(result.search) : [])].flatMap((text) =>
      indented(0, text, style, dim),
    ),
    // The full report is long, so its answer is repeated where the reader is.
    ...(full ? answer : []),
    ...fixLines(top?.repair, input.docs, style, {
      code: without.includes('code') ? 'none' : 'statements',
    }),
    ...(full || top === undefined || without.includes('command')
      ? []
      : showLines(top, input, style)),
    ...(full || worse.length + better.length + changes.length === 0
      ? []
      : [
          dim(
            `more:  --full shows each difference with its ${without.includes('command') ? 'command' : 'events'}`,
          ),
        ]),
    `${dim('again:')} ${repeat}`,
  ]
  const page = (shortening: Shortening = {}): string => {
    const text = pageOf([...answer, '', ...stories(shortening), ...below(shortening)])
    return shortening.without?.includes('gaps') === true ? text.replaceAll(/\n\n+/g, '\n') : text
  }
  if (full) return page()
  const shorter = [...FEWER_ROWS, ...(top && hasEvidence(top) ? LESS_AROUND_EVIDENCE : [])]
  return (
    [{}, ...shorter].map(page).find((text) => fitsScreen(text, style)) ?? page(FEWER_ROWS.at(-1))
  )
}
