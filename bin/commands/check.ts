/** `check`: for CI. Runs saved counterexamples and fresh runs, and compares the results with the recorded ones. */

import { availableParallelism } from 'node:os'
import { check } from '../../runs/check/check-folder.ts'
import type { CheckResult } from '../../runs/check/check-folder.ts'
import { planToShow } from '../../runs/check/plan-to-show.ts'
import { parseShard } from '../../runs/check/shard.ts'
import { makeWritable, writeWhole } from '../../runs/files/text-file.ts'
import { InputError } from '../../runs/plan/errors.ts'
import { algorithmNamed } from '../../runs/plan/resolve.ts'
import { checkGithub } from '../../runs/report/ci/check-github.ts'
import { checkJunit } from '../../runs/report/ci/check-junit.ts'
import { checkSarif } from '../../runs/report/ci/check-sarif.ts'
import { checkExitCode, checkJson } from '../../runs/report/json/check-json.ts'
import {
  checkChanges,
  checkDifferences,
  checkLine,
  shardLine,
} from '../../runs/report/text/check-text.ts'
import type { Stories } from '../../runs/report/text/check-text.ts'
import { runForStory } from '../../runs/story/rerun.ts'
import { withoutDownload } from '../../runs/plan/repeat.ts'
import { DOCS } from '../docs.ts'
import { defineCommand } from '../command.ts'
import { writeJson } from '../io.ts'
import { WORKERS_FLAG } from '../lock-flags.ts'
import { collected, wholeNumber } from '../option-values.ts'
import { styleOf, writePage } from '../paint.ts'
import { liveCampaign } from '../progress.ts'
import { askService, SERVICE } from '../service-flag.ts'
import { TRUST } from '../trust.ts'

interface CheckOptions {
  readonly seed?: number
  readonly runs?: number
  readonly workers?: number
  readonly service?: readonly string[]
  readonly update?: boolean
  readonly trust?: boolean
  readonly only?: readonly string[]
  readonly shard?: string
  readonly junit?: string
  readonly sarif?: string
  readonly github?: boolean
  readonly html?: string
  readonly json?: boolean
}

/** The folder in the repository of locksim. */
const FOLDER_BY_DEFAULT = 'test/corpus'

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

export const command = defineCommand<CheckOptions>({
  example: 'npx locksim check counterexamples\nnpx locksim check counterexamples --update',
  declare(command) {
    command
      .argument(
        '[folder]',
        `the folder that \`new --ci\` or \`fuzz --out\` wrote (default: ${FOLDER_BY_DEFAULT})`,
      )
      .option('--only <lock>', 'only this lock or operation; repeatable', collected)
      .option('--shard <index/count>', 'check one part of the locks, e.g. 2/4')
      .option(
        '--seed <n>',
        'first random seed of the fresh runs (default: as recorded)',
        wholeNumber(0),
      )
      .option(
        '--runs <n>',
        'fresh runs of each lock (default: as recorded, or 200)',
        wholeNumber(1, 100_000_000),
      )
      .option(...WORKERS_FLAG)
      .option(...SERVICE)
      .option('--update', 'record the current results, and list what changed')
      .option('--junit <file>', 'also write JUnit XML')
      .option('--sarif <file>', 'also write SARIF 2.1.0')
      .option('--html <folder>', 'write a page for each counterexample whose result changed')
      .option('--github', 'also print annotations for GitHub Actions')
      .option(...TRUST)
      .option('--json', 'print the result as JSON')
      .addHelpText(
        'after',
        '\nExit codes: 0 as recorded or no worse, 1 a difference, 2 bad input,\n            130 interrupted',
      )
  },
  async run([given], options, io) {
    const { existsSync } = await import('node:fs')
    const folder = given ?? FOLDER_BY_DEFAULT
    if (given === undefined && !existsSync(folder)) {
      throw new InputError(
        `name the folder with your counterexamples, e.g. \`npx locksim check counterexamples\`; the default, ${FOLDER_BY_DEFAULT}, does not exist here`,
      )
    }
    const style = styleOf(io)
    const isText = options.json !== true
    if (!isText && options.github === true) {
      throw new InputError('use only one of --json and --github: both write to standard output')
    }
    const { html, shard } = options
    if (shard !== undefined) parseShard('--shard', shard)
    if (html !== undefined) makeWritable(html)
    const { signal, showShare, clear, exitCode } = liveCampaign(io)
    showShare(folder, 0)
    const { seed, runs: budget, only, update = false, trust = false } = options
    const result = await check({
      folder,
      workers: options.workers ?? availableParallelism(),
      update,
      trust,
      signal,
      progress: (share) => showShare(folder, share),
      ...(seed === undefined ? {} : { seed }),
      ...(budget === undefined ? {} : { runs: budget }),
      ...(only === undefined ? {} : { only }),
      ...(shard === undefined ? {} : { shard }),
      ...askService(options.service),
      lock(one, all) {
        if (isText) writePage(checkLine(one, all, style), io)
      },
    })
    clear()
    const { junit, sarif, github = false } = options
    const isShown = isText || junit !== undefined || sarif !== undefined
    const stories = isShown ? storiesOf(result) : new Map()
    if (junit !== undefined) writeWhole(junit, withoutDownload(checkJunit(result, stories)))
    if (sarif !== undefined) writeWhole(sarif, withoutDownload(await checkSarif(result, stories)))
    const pages =
      html === undefined
        ? new Map()
        : (await import('../counterexample-pages.ts')).checkPages(result, html)
    if (isText) {
      writePage(shardLine(result, style), io)
      writePage(checkDifferences(result, { stories, pages, docs: DOCS }, style), io)
      if (update && !result.interrupted) writePage(checkChanges(result, style), io)
      if (github) io.out(checkGithub(result, stories), 'commands')
    } else writeJson(checkJson(result), io)
    return exitCode(checkExitCode(result))
  },
})
