/** `check`: for CI. Runs saved counterexamples and random runs, and compares the results with the recorded ones. */

import { countOf } from '#checkers'
import { check } from '../../runs/commands/check/check-folder.ts'
import { makeProgress, readProgress } from '../../runs/engine/runner/task-progress.ts'
import { makeWritable } from '../../runs/files/text-file.ts'
import { checkExitCode } from '../../runs/output/json/check-json.ts'
import { checkLine } from '../../runs/output/text/check-text.ts'
import { askCheck } from '../options/ask-check.ts'
import type { CheckOptions } from '../options/ask-check.ts'
import { defineCommand } from '../command.ts'
import { EFFORT_FLAG, ISOLATE_FLAG, WORKERS_FLAG } from '../options/lock-flags.ts'
import { collected, wholeNumber } from '../options/option-values.ts'
import { styleOf, writePage } from '../terminal/paint.ts'
import { printCheck } from '../results/print-check.ts'
import { liveCampaign } from '../terminal/progress.ts'
import { SERVICE } from '../options/service-flag.ts'
import { TRUST } from '../options/trust.ts'

export const command = defineCommand<CheckOptions>({
  example: 'npx locksim check counterexamples\nnpx locksim check counterexamples --update',
  declare(command) {
    command
      .argument(
        '[folder]',
        'the folder that `new --ci` or `fuzz --out` wrote (default: test/corpus if it exists, otherwise counterexamples)',
      )
      .option('--only <lock>', 'only this lock or operation; repeatable', collected)
      .option('--shard <index/count>', 'check one part of the locks, e.g. 2/4')
      .option(
        '--seed <n>',
        'first random seed of the random runs (default: as recorded)',
        wholeNumber(0),
      )
      .option(
        '--runs <n>',
        'random runs of each lock (default: as recorded, or 200)',
        wholeNumber(1, 100_000_000),
      )
      .option(...EFFORT_FLAG)
      .option(...WORKERS_FLAG)
      .option(...ISOLATE_FLAG)
      .option(...SERVICE)
      .option('--update', 'record the current results, and list what changed')
      .option('--cache', 'skip a lock that has passed, if none of its inputs has changed')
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
  async run([folder], options, io) {
    const request = askCheck(folder, options)
    if (options.html !== undefined) makeWritable(options.html)
    const { signal, follow, showShare, clear, exitCode } = liveCampaign(io)
    // The number of runs is not known in advance, so the line counts runs until the first lock is done.
    const made = makeProgress()
    follow(() => ({
      subject: request.folder,
      phase: `checking, ${countOf(readProgress(made, 'simulated'), 'run')} so far`,
    }))
    const result = await check(
      {
        ...request,
        signal,
        progress: (share) => showShare(request.folder, share),
        lock(one, all) {
          if (options.json !== true) writePage(checkLine(one, all, styleOf(io)), io)
        },
      },
      made,
    )
    clear()
    await printCheck(result, options, io)
    return exitCode(checkExitCode(result))
  },
})
