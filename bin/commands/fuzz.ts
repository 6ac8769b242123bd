/** `fuzz`: runs a lock with many random plans, and shows its defects and the limits of its kind, each with a repair. */

import { answered } from '../../runs/campaign/fuzz-outcome.ts'
import type { FuzzRequest, FuzzResult } from '../../runs/campaign/fuzz-request.ts'
import { fuzzEach } from '../../runs/campaign/fuzz-campaign.ts'
import { isTrusted, referenceOf } from '../../runs/plan/loaded.ts'
import { commandLine } from '../../runs/plan/repeat.ts'
import { fuzzJson } from '../../runs/report/json/fuzz-json.ts'
import { fuzzBrief } from '../../runs/report/text/fuzz-brief.ts'
import { fuzzFound, fuzzLine, fuzzReport, indexLines } from '../../runs/report/text/fuzz-text.ts'
import { EXIT, worstOf } from '../../runs/run/outcome.ts'
import { printable } from '../../runs/plan/printable.ts'
import { askFuzz, fuzzOptions } from '../ask-fuzz.ts'
import type { FuzzOptions } from '../ask-fuzz.ts'
import { defineCommand } from '../command.ts'
import { prepareReport } from '../fuzz-input.ts'
import { writeJson } from '../io.ts'
import { fuzzActivity } from '../fuzz-activity.ts'
import {
  RUNS_MAX,
  RUNS_OF_EACH,
  RUNS_OF_ONE,
  RUNS_OF_OPERATION,
  RUNS_OF_REAL_CODE,
} from '../fuzz-budget.ts'
import { delayOptimizer } from '../late-optimizer.ts'
import {
  DUE_FLAG,
  FAULTS_FLAG,
  FENCING_FLAG,
  LOCKS_OR_OPERATIONS_ARGUMENT,
  SET_FLAG,
  WORKERS_FLAG,
} from '../lock-flags.ts'
import { duration, wholeNumber } from '../option-values.ts'
import { SERVICE } from '../service-flag.ts'
import { TRUST } from '../trust.ts'
import { styleOf, writePage } from '../paint.ts'
import { liveCampaign, startProgress } from '../progress.ts'
import { skippedText, withTokens } from '../with-tokens.ts'

export const command = defineCommand<FuzzOptions>({
  example:
    'npx locksim fuzz redlock --runs 2000 --seed 1\nnpx locksim fuzz redlock --faults pause,clock --until found\nnpx locksim fuzz redisson-lock --time 30s --out found',
  declare(command) {
    command
      .argument(...LOCKS_OR_OPERATIONS_ARGUMENT)
      .option(
        '--runs <n>',
        `random runs for each operation (usually ${RUNS_OF_OPERATION}) or lock (default: ${RUNS_OF_ONE}, of real code ${RUNS_OF_REAL_CODE}, of several locks ${RUNS_OF_EACH} each)`,
        wholeNumber(1, RUNS_MAX),
      )
      .option('--time <time>', 'time for the runs of each lock, e.g. 30s or 5m', duration)
      .option('--seed <n>', 'random seed (default: 0)', wholeNumber(0))
      .option(...WORKERS_FLAG)
      .option(...FAULTS_FLAG)
      .option(
        '--until <end>',
        'when to stop: found (first violation), defect (first broken rule), time (with --time) or runs',
      )
      .option(
        '--accept <limits>',
        'do not fail for these limits, which correct locks have too, e.g. late,failover',
        (text: string, before: readonly string[] | undefined) => [
          ...(before ?? []),
          ...text.split(',').map((name) => name.trim()),
        ],
      )
      .option('--guarantee <name>', 'look for this guarantee only')
      .option(
        '--out <folder>',
        'save the counterexamples there; an interrupted search resumes from there',
      )
      .option(
        '--html <folder>',
        'write index.html with the answer, and a page for each counterexample',
      )
      .option('--fresh', 'ignore the results of an earlier search in the folder of --out')
      .option(...TRUST)
      .option(...FENCING_FLAG)
      .option(...SET_FLAG)
      .option(...SERVICE)
      .option(...DUE_FLAG)
      .option('--full', 'print each counterexample with its command, and the coverage')
      .option('--json', 'print the result as JSON')
  },
  async run(names, options, io) {
    const progress = startProgress(io)
    progress.follow(() => ({ phase: ['loading', ...names].join(' ') }))
    const asked = await askFuzz(names, options).finally(progress.clear)
    const { everyLock } = asked
    const { able: locks, skipped } = withTokens(asked.locks, { everyLock, ...asked.request })
    const style = styleOf(io)
    const { signal, follow, noteShare, clear, exitCode } = liveCampaign(io, progress)
    const isTable = locks.length > 1 && options.json !== true
    const request: FuzzRequest = {
      ...asked.request,
      signal,
      progress: ({ share }) => noteShare(share),
    }
    const { html } = options
    const index =
      html === undefined ? undefined : await (await import('../campaign-index.ts')).openIndex(html)
    const finished = (result: FuzzResult): void => {
      if (isTable) writePage(fuzzLine(answered(result), style), io)
    }
    if (request.until === 'found' && locks.length === 1 && locks.every(isTrusted)) delayOptimizer()
    const isBrief = [options.full, options.json, html, request.folder].every(
      (one) => one === undefined,
    )
    const ended = await fuzzEach(locks, request, {
      isBrief,
      begun: (lock, status) => follow(() => fuzzActivity(lock, status(), request, isBrief)),
      finished,
      notice: (text) => io.err(`locksim: ${printable(text)}\n`),
    }).finally(clear)
    follow(() => ({ phase: 'writing the report' }))
    let results = ended.map(answered)
    const words = ['--runs', String(request.runs), '--seed', String(request.seed)]
    // With a time limit, each lock has its own number of runs.
    const again =
      request.timeMs === undefined
        ? commandLine(['fuzz', ...names, ...words, ...fuzzOptions(request)])
        : undefined
    if (index !== undefined) {
      const { withPages } = await import('../counterexample-pages.ts')
      const written = results.map((result) => withPages(index.path, result))
      results = written.map(({ result }) => answered(result))
      const campaigns = written.map(({ result, picture }) => ({
        input: prepareReport(answered(result), request),
        picture,
      }))
      const unreached = locks.filter((lock) => !results.some(({ algorithm }) => algorithm === lock))
      index.write({ campaigns, unreached, skipped, everyLock, again })
    }
    // If every lock was run, those that are wrong on purpose do not count.
    const counted = results.filter(({ algorithm }) => !everyLock || algorithm.canary !== true)
    const codes = counted.map(({ answer }) => answer.exitCode)
    const worst = results.length === 0 ? EXIT.inconclusive : worstOf(codes)
    const note = skippedText(skipped, style)
    if (options.json === true) {
      io.err(note)
      writeJson(fuzzJson(results, request, worst, index?.path), io)
    } else if (isTable) {
      writePage(fuzzFound(results, referenceOf, style) + note, io)
      const last = [
        ...indexLines(index?.path, style),
        ...(again === undefined ? [] : [`${style.paint.dim('again:')} ${again}`]),
      ]
      if (last.length > 0) io.out(`\n${last.join('\n')}\n`)
    } else {
      if (results.length === 0 && index !== undefined)
        io.out(`${indexLines(index.path, style).join('')}\n`)
      for (const result of results) {
        const input = { ...prepareReport(result, request), index: index?.path }
        // Errors in the lock's own code need the full report.
        const isFull = options.full === true || result.answer.hasOwnTrouble
        writePage((isFull ? fuzzReport : fuzzBrief)(input, style), io)
      }
    }
    return exitCode(worst, false)
  },
})
