/** `fuzz`: runs a lock with many random plans, and shows its defects and the limits of its kind, each with a repair. */

import { PART_RUNS } from '../../runs/commands/fuzz/campaign.ts'
import { answered } from '../../runs/commands/fuzz/fuzz-outcome.ts'
import type { FuzzRequest, FuzzResult } from '../../runs/commands/fuzz/fuzz-request.ts'
import { fuzzEach } from '../../runs/commands/fuzz/fuzz-campaign.ts'
import { fuzzLine } from '../../runs/output/text/fuzz-several.ts'
import { printable } from '../../runs/engine/plan/printable.ts'
import { RUNS_OF_OPERATION } from '../../runs/engine/workloads/operation/operation-workload.ts'
import { askFuzz } from '../options/ask-fuzz.ts'
import type { AskedFuzz, FuzzOptions } from '../options/ask-fuzz.ts'
import { FAULTS_FLAG, noteUnaskedFaults } from '../options/fault-flags.ts'
import { defineCommand } from '../command.ts'
import { fuzzActivity } from '../terminal/fuzz-activity.ts'
import { RUNS_MAX, RUNS_OF_EACH, RUNS_OF_ONE, RUNS_OF_REAL_CODE } from '../options/fuzz-budget.ts'
import { optimizeFor } from '../late-optimizer.ts'
import {
  DUE_FLAG,
  EFFORT_FLAG,
  FENCING_FLAG,
  ISOLATE_FLAG,
  LOCKS_OR_OPERATIONS_ARGUMENT,
  SET_FLAG,
  WORKERS_FLAG,
} from '../options/lock-flags.ts'
import { duration, wholeNumber } from '../options/option-values.ts'
import { printFuzz } from '../results/print-fuzz.ts'
import { SERVICE } from '../options/service-flag.ts'
import { TRUST } from '../options/trust.ts'
import { styleOf, writePage } from '../terminal/paint.ts'
import { liveCampaign, startProgress } from '../terminal/progress.ts'

/** Whether most of its code runs too rarely to be worth optimizing: a model fails soon, and large packages have many functions. */
const isShort = ({ locks: [lock, ...others], request }: AskedFuzz): boolean =>
  others.length === 0 &&
  (lock?.realCode !== undefined
    ? lock.realCode.hooks.largePackages !== undefined && request.runs <= PART_RUNS
    : request.until === 'found')

/** A search that goes on after so many random runs is a long one after all. */
const SHORT_RUNS = 50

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
      .option(...EFFORT_FLAG)
      .option(...WORKERS_FLAG)
      .option(...ISOLATE_FLAG)
      .option(...FAULTS_FLAG)
      .option(
        '--until <end>',
        'when to stop: "found" stops at the first violation, even if it is a known limitation of such locks; "defect" goes on until it finds a bug in the lock (or any failure of an operation); "time" stops when --time is over; "runs" stops after all --runs',
      )
      .option(
        '--accept <limits>',
        'do not fail because of these known limitations, e.g. late,failover (see `npx locksim list limitations`)',
        (text: string, before: readonly string[] | undefined) => [
          ...(before ?? []),
          ...text.split(',').map((name) => name.trim()),
        ],
      )
      .option('--guarantee <name>', 'look for this guarantee only, e.g. mutual-exclusion')
      .option(
        '--out <folder>',
        'save the counterexamples there; an interrupted search resumes from there',
      )
      .option(
        '--html <folder>',
        'write index.html with the report, and a page for each counterexample',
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
    const beganMs = performance.now()
    const progress = startProgress(io)
    progress.follow(() => ({ phase: ['loading', ...names].join(' ') }))
    const asked = await askFuzz(names, options).finally(progress.clear)
    const { locks, everyLock, isBrief, isTable } = asked
    if (everyLock) {
      io.err(
        `locksim: no lock was named, so all ${locks.length} built-in locks are tested; press Ctrl+C to stop\nto test only one: npx locksim fuzz redlock\n`,
      )
    }
    noteUnaskedFaults(options.faults, io)
    const { signal, follow, noteShare, clear, exitCode } = liveCampaign(io, progress)
    const request: FuzzRequest = {
      ...asked.request,
      signal,
      progress({ share, runs }) {
        noteShare(share)
        if (runs >= SHORT_RUNS) optimizeFor('usual')
      },
    }
    const { html } = options
    const index =
      html === undefined
        ? undefined
        : await (await import('../pages/campaign-index.ts')).openIndex(html)
    const finished = (result: FuzzResult): void => {
      if (isTable) writePage(fuzzLine(answered(result), styleOf(io)), io)
    }
    if (isShort(asked)) optimizeFor('short')
    const ended = await fuzzEach(locks, request, {
      isBrief,
      beganMs,
      begun: (lock, status) => follow(() => fuzzActivity(lock, status(), request, isBrief)),
      finished,
      notice: (text) => io.err(`locksim: ${printable(text)}\n`),
    }).finally(clear)
    optimizeFor('usual')
    follow(() => ({ phase: 'writing the report' }))
    const worst = await printFuzz({ ...asked, ended, index }, options, io)
    return exitCode(worst, false)
  },
})
