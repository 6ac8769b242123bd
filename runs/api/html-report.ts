/** A run as a page for the browser: for programs that use locksim as a library, and for the counterexamples of a campaign. */

import { join } from 'node:path'
import type { TraceEvent } from '#sim'
import { withAnswer } from '../explain/answer/run-answer.ts'
import type { AnswerOptions } from '../explain/answer/run-answer.ts'
import { closestRunOf } from '../commands/play/closest-run.ts'
import { runPageOf } from '../commands/play/run-page.ts'
import type { RunPage } from '../commands/play/run-page.ts'
import { writeWhole } from '../files/text-file.ts'
import { withEvents } from './format-run.ts'
import { repeatPlan } from '../user-code/load/defined-at.ts'
import { pageText } from '../output/html/page-text.ts'
import type { RunResult } from '../engine/run/run-plan.ts'
import { inspected } from '../explain/story/inspected.ts'

/** How to show a run as a page. */
export interface HtmlReportOptions {
  /** The events that `record` received, in order. If left out, the plan is run again. */
  readonly events?: readonly TraceEvent[]
  /** The guarantee whose violation the page explains; the worst one if left out. */
  readonly guarantee?: string
  /** Whether to add the closest run that did not fail. Finding it takes up to 60 runs. */
  readonly compare?: boolean
  /** The command that repeats the run, if it is not the one with the whole plan. */
  readonly repeat?: string
}

/** The data of the page of a run. `known` is the finding of a campaign that it shows. */
export const pageDataOf = (
  result: RunResult<string>,
  { events, guarantee: explained, compare = false, repeat = repeatPlan(result) }: HtmlReportOptions,
  known?: AnswerOptions['known'],
): RunPage => {
  const input = withAnswer({ ...inspected(withEvents(result, events)), explained }, { known })
  const closest = compare ? closestRunOf(input, result.algorithm) : undefined
  return runPageOf(input, { repeat, closest })
}

/**
 * A run as a page: the text of an HTML file that needs nothing else.
 *
 * @throws InputError if there are no events and the plan does not repeat the run
 */
export const htmlReport = (result: RunResult<string>, options: HtmlReportOptions = {}): string =>
  pageText(pageDataOf(result, options))

/**
 * Writes the page of a run to a folder, which is created if necessary, and returns its path.
 *
 * @param name name of the file without its extension
 * @throws InputError if it cannot be written
 */
export const writeHtmlReport = (
  folder: string,
  name: string,
  ...run: Parameters<typeof pageDataOf>
): string => {
  const path = join(folder, `${name}.html`)
  writeWhole(path, pageText(pageDataOf(...run)))
  return path
}
