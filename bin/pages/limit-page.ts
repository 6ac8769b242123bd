/** `limit --html`: the run with the shortest pause as a page. */

import type { BreakingPause, PauseAnswer } from '../../runs/commands/limit/pause-answer.ts'
import { planCommand } from '../../runs/engine/plan/repeat.ts'
import { loadUntrusted } from '../../runs/user-code/threads/load-untrusted.ts'
import { htmlTarget, writeHtml } from './html.ts'
import type { HtmlOptions } from './html.ts'
import { answerSafely } from '../results/search-similar.ts'
import { runAndRecord } from '../results/show-run.ts'
import { printable } from '../../runs/engine/plan/printable.ts'
import { violatedWords } from '../../runs/output/text/limit-text.ts'
import { withUnbrokenTimes } from '../../runs/engine/plan/time-words.ts'

/** The answer of the command. Its times must not be rounded, as those of a page otherwise are. */
const headingOf = (answer: PauseAnswer, shortest: BreakingPause) => {
  const { headline, lines } = violatedWords(answer, shortest)
  const { when = lines['why'] } = lines
  const exact = (text: string): string => withUnbrokenTimes(printable(text))
  return {
    text: exact(headline),
    ...(when && { detail: exact(lines['when'] ? `it begins ${when}` : when) }),
  }
}

/**
 * Checks the file before the search. The returned function writes the page, and gives the line that says where it is.
 *
 * @throws InputError if the file cannot be written
 */
export const prepareLimitPage = (options: HtmlOptions, reference: string) => {
  const target = htmlTarget(options, reference)
  return async (answer: PauseAnswer): Promise<string> => {
    const { shortest } = answer.finding
    if (target === undefined || shortest === undefined)
      return 'html:  not written, because no run failed\n'
    await loadUntrusted([reference], { typed: [reference] })
    const { result, events } = await runAndRecord(shortest.plan, undefined, true)
    const answered = await answerSafely(result, 'repair')
    return writeHtml(
      { ...answered, events },
      planCommand(shortest.plan),
      target,
      headingOf(answer, shortest),
    )
  }
}
