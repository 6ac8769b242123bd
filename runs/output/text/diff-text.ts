/** The report of a comparison: the conclusion, the simplest difference with its story, and the others in a line each. */

import { countOf, titleOf } from '#checkers'
import type { FoundDifference } from '../../commands/diff/diff-tasks.ts'
import type { DiffResult } from '../../commands/diff/diff-versions.ts'
import { given } from '../../engine/plan/defaults.ts'
import { withShortTimes } from '../../engine/plan/time-words.ts'
import { listed } from '../../engine/plan/wrap.ts'
import {
  changeTexts,
  differenceText,
  diffSummary,
  signOfDifference,
  similarText,
} from '../diff-report.ts'
import type { DiffReportInput } from '../diff-report.ts'
import { statement } from '../verdict-signs.ts'
import { counterexampleLines, noteLines, rowCounts } from './counterexample-text.ts'
import { searchTexts } from './search-text.ts'
import { commandAfter, fitted, indented, labelled, pageOf } from './style.ts'
import type { Style } from './style.ts'

/** The additional input for the text. */
export interface DiffTextInput extends DiffReportInput {
  /** Whether to show the story of each difference. */
  readonly full: boolean
  /** The folder of the documentation, e.g. `docs/`. */
  readonly docs: string
}

const differenceLines = (
  difference: FoundDifference,
  { failures, names, htmlOf, docs }: DiffTextInput,
  style: Style,
  rows: number | undefined,
): readonly string[] => {
  const failure = failures.get(difference)
  if (failure === undefined) return []
  const version = difference.failing === 'before' ? `only in ${names.before}: ` : ''
  const notes = noteLines(`${version}${similarText(difference, names)}`, style)
  const shown = { ...failure, html: htmlOf?.(difference) }
  return [...counterexampleLines(shown, { docs, notes, ...given({ rows }) }, style), '']
}

const STOPPED = {
  runs: '',
  time: ' until the time was up',
  interrupted: ' until interrupted',
  mishaps: '; stopped after three runs in which the code of a version failed',
} as const

/** How many runs there were, and why there were no more. */
export const plansText = ({ runs, stopped, preparedLeftOut, operations }: DiffResult): string =>
  operations
    ? `${countOf(operations.before.runs + operations.after.runs, 'systematic run')}, and ${countOf(runs, 'random run')} of each version${STOPPED[stopped]}`
    : `compared the versions in ${countOf(runs, 'run')}${STOPPED[stopped]}${preparedLeftOut === 0 ? '' : `, and left out ${countOf(preparedLeftOut, 'run')} of known failure scenarios`}`

export const diffReport = (input: DiffTextInput, style: Style): string => {
  const { result, isUnchanged, repeat, full, failures } = input
  const { dim } = style.paint
  const { sign, conclusion, worse, better, changes, shared } = diffSummary(input)
  const answer = statement(sign, `${result.versions.after.name} ${conclusion}`, style)
  if (isUnchanged) return pageOf(answer)
  const [top, ...rest] = worse
  // The conclusion on an operation names all its failures.
  const others = result.operations === undefined ? rest : []
  const sharedTitles = listed([...new Set(shared.map(titleOf))])
  const counts = [
    ...(shared.length === 0 ? [] : [`both versions violate ${sharedTitles}`]),
    plansText(result),
  ]
  const goneText = (one: FoundDifference): string => {
    const [text, title] = [withShortTimes(differenceText(result, one)), titleOf(one.guarantee)]
    return text.startsWith(`${title}: `)
      ? `the old version’s ${title} violation${text.slice(title.length)}`
      : `the old version’s failure: ${text}`
  }
  const lineOf = (one: FoundDifference): string =>
    one.failing === 'after'
      ? (failures.get(one)?.headline ?? withShortTimes(differenceText(result, one)))
      : goneText(one)
  const listLines = (title: string, differences: readonly FoundDifference[]) =>
    differences.length === 0 || full
      ? []
      : [
          dim(title),
          ...differences
            .filter(
              (one, index) =>
                differences.findIndex((other) => lineOf(other) === lineOf(one)) === index,
            )
            .flatMap((one) =>
              statement(
                one.failing === 'after' ? signOfDifference(one) : 'good',
                lineOf(one),
                style,
              ),
            ),
          '',
        ]
  const page = (rows?: number): readonly string[] => [
    ...answer,
    '',
    ...(full ? [...worse, ...changes, ...better] : worse.slice(0, 1)).flatMap((one) =>
      differenceLines(one, input, style, rows),
    ),
    ...listLines('also new:', others),
    ...listLines('no longer found:', better),
    ...changeTexts(input).flatMap((text) => statement('aside', text, style)),
    '',
    ...[...counts, ...(sign === 'good' ? searchTexts(result.search) : [])].flatMap((text) =>
      indented(0, text, style, dim),
    ),
    // The full report is long, so its answer is repeated where the reader is.
    ...(full ? answer : []),
    ...(full || rest.length + better.length + changes.length === 0
      ? []
      : labelled('more:', '--full shows each difference as a counterexample', style, dim)),
    ...commandAfter('again:', repeat, style),
  ]
  const story = top && failures.get(top)?.story
  return fitted(story === undefined || full ? [page()] : rowCounts(story).map(page), style)
}
