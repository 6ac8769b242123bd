/** Prints the result of `locksim check`, and writes its reports. */

import type { CheckResult } from '../../runs/commands/check/check-folder.ts'
import { planToShow } from '../../runs/commands/check/plan-to-show.ts'
import { writeWhole } from '../../runs/files/text-file.ts'
import { algorithmNamed } from '../../runs/engine/plan/resolve.ts'
import { checkGithub } from '../../runs/output/ci/check-github.ts'
import { checkJunit } from '../../runs/output/ci/check-junit.ts'
import { checkSarif } from '../../runs/output/ci/check-sarif.ts'
import { checkJson } from '../../runs/output/json/check-json.ts'
import { checkChanges, checkDifferences, shardLine } from '../../runs/output/text/check-text.ts'
import type { Stories } from '../../runs/output/text/check-text.ts'
import { runForStory } from '../../runs/explain/story/rerun.ts'
import { withoutDownload } from '../../runs/engine/plan/repeat.ts'
import type { CheckOptions } from '../options/ask-check.ts'
import { DOCS } from '../terminal/docs.ts'
import { writeJson } from '../terminal/io.ts'
import type { Io } from '../terminal/io.ts'
import { styleOf, writePage } from '../terminal/paint.ts'

/** The stories of all violations. */
const storiesOf = ({ locks }: CheckResult): Stories =>
  new Map(
    locks.flatMap((lock) =>
      lock.differences.flatMap((difference) => {
        const plan = planToShow(lock, difference)
        if (difference.kind !== 'broken' || plan === undefined) return []
        const story = runForStory(plan, algorithmNamed(lock.algorithm), difference.guarantee)
        return [[difference, story] as const]
      }),
    ),
  )

/** Everything but the line of each lock, which is printed as soon as that lock is checked. */
export const printCheck = async (
  result: CheckResult,
  options: CheckOptions,
  io: Io,
): Promise<void> => {
  const style = styleOf(io)
  const isText = options.json !== true
  const { junit, sarif, html, update = false, github = false } = options
  const isShown = isText || junit !== undefined || sarif !== undefined
  const stories = isShown ? storiesOf(result) : new Map()
  if (junit !== undefined) writeWhole(junit, withoutDownload(checkJunit(result, stories)))
  if (sarif !== undefined) writeWhole(sarif, withoutDownload(await checkSarif(result, stories)))
  const pages =
    html === undefined
      ? new Map()
      : (await import('../pages/counterexample-pages.ts')).checkPages(result, html)
  if (isText) {
    writePage(shardLine(result, style), io)
    writePage(checkDifferences(result, { stories, pages, docs: DOCS }, style), io)
    if (update && !result.interrupted) writePage(checkChanges(result, style), io)
    if (github) io.out(checkGithub(result, stories), 'commands')
  } else writeJson(checkJson(result), io)
}
