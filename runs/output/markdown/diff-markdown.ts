/** A comparison as Markdown: a comment for a pull request, in which GitHub draws the runs as diagrams. */

import type { FoundDifference } from '../../commands/diff/diff-tasks.ts'
import { mermaidOf } from '../../explain/story/mermaid.ts'
import { printable } from '../../engine/plan/printable.ts'
import {
  changeTexts,
  differenceText,
  diffSummary,
  showCommand,
  similarText,
} from '../diff-report.ts'
import type { DiffReportInput } from '../diff-report.ts'
import { adviceText } from '../text/answer-text.ts'
import { causeLines, failureStepLines } from '../text/counterexample-text.ts'
import { plansText } from '../text/diff-text.ts'
import { editLines } from '../text/frame-text.ts'
import { signed } from '../verdict-signs.ts'
import { pageOf, plainStyle } from '../text/style.ts'

/** A text in which everything that could be markup, a link or a mention is an entity. A lock can put any text into it. */
const escaped = (text: string): string =>
  printable(text.replaceAll(/\s+/g, ' '))
    .replaceAll(
      /[^\p{L}\p{N} .,:;/'’()-]|(?<!\d)[.:](?=\S)/gu,
      (sign) => `&#${sign.codePointAt(0)};`,
    )
    // Without this, GitHub would notify the person.
    .replaceAll('&#64;', '&#64;\u2060')

/** The shortest row of backticks that does not occur in a text, and is at least so long. */
const fenceFor = (text: string, least: number): string => {
  const longest = (text.match(/`+/g) ?? []).reduce((most, { length }) => Math.max(most, length), 0)
  return '`'.repeat(Math.max(least, longest + 1))
}

const code = (text: string): string => {
  const shown = printable(text)
  const fence = fenceFor(shown, 1)
  const gap = fence.length > 1 ? ' ' : ''
  return `${fence}${gap}${shown}${gap}${fence}`
}

const block = (language: string, text: string): string => {
  const fence = fenceFor(text, 3)
  return `${fence}${language}\n${text.trimEnd()}\n${fence}`
}

const details = (summary: string, ...parts: readonly string[]): string =>
  ['<details>', `<summary>${summary}</summary>`, ...parts, '</details>'].join('\n\n')

/** The events of a difference as a diagram, and the command that shows them. */
const storyText = (difference: FoundDifference, input: DiffReportInput): readonly string[] => {
  const show = showCommand(difference, input.references)
  const failure = input.failures.get(difference)
  if (failure === undefined) return []
  const lines = [
    ...causeLines(failure, plainStyle),
    ...(failure.evidence === undefined ? [] : failureStepLines(failure, plainStyle)),
    ...editLines(failure.edits ?? [], plainStyle),
  ]
  return [
    block('mermaid', mermaidOf(failure.story, difference.guarantee)),
    ...(lines.length === 0 ? [] : [block('text', pageOf(lines))]),
    ...(difference.repair === undefined || difference.repair.isOnlyRule
      ? []
      : [escaped(`Fix: ${adviceText(difference.repair, 'docs/')}.`)]),
    escaped(`${similarText(difference, input.names)}.`),
    ...(show === undefined ? [] : [details('Command that shows this run', block('sh', show))]),
  ]
}

/**
 * The comment. Its first line is the same for each comparison of the same versions, so that a workflow can find an older
 * comment and replace it.
 */
export const diffMarkdown = (input: DiffReportInput): string => {
  const { result, names, isUnchanged, repeat } = input
  const { sign, conclusion, worse, better, shared } = diffSummary(input)
  const [first, ...others] = worse
  const headline = (one: FoundDifference): string =>
    `<b>${escaped(input.failures.get(one)?.headline ?? one.counterexample.sentence)}</b>`
  const mark = `<!-- locksim diff ${names.after.replaceAll(/[^\w./#-]+/g, ' ')} -->`
  return [
    `${mark}\n${signed(sign, plainStyle)} ${code(names.after)} ${escaped(conclusion)}.`,
    ...(first === undefined ? [] : [headline(first), ...storyText(first, input)]),
    ...others.map((one) => details(headline(one), ...storyText(one, input))),
    ...(better.length === 0
      ? []
      : [
          'No longer found:',
          better.map((one) => `- ${escaped(differenceText(result, one))}`).join('\n'),
        ]),
    ...changeTexts(input).map((text) => `- ${escaped(text)}`),
    ...(isUnchanged
      ? []
      : [
          `${plansText(result)}${shared.length === 0 ? '' : `; violated by both: ${shared.join(', ')}`}. To repeat the comparison:`,
          block('sh', repeat),
        ]),
  ]
    .join('\n\n')
    .concat('\n')
}
