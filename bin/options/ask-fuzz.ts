/** Turns the options of `locksim fuzz` into a request. In a folder with a campaign, the earlier options apply. */

import { availableParallelism } from 'node:os'
import { algorithms, isOperation, isRealCode } from '#algorithms'
import type { AnyAlgorithm } from '#algorithms'
import { campaignWords } from '../../runs/commands/fuzz/campaign-options.ts'
import { RUNS_MIN } from '../../runs/commands/fuzz/campaign.ts'
import { readHead } from '../../runs/commands/fuzz/fuzz-folder.ts'
import { UNTIL } from '../../runs/commands/fuzz/fuzz-request.ts'
import type { FuzzRequest } from '../../runs/commands/fuzz/fuzz-request.ts'
import { oneOfWords } from '../../runs/plans/random/request.ts'
import { given } from '../../runs/engine/plan/defaults.ts'
import { InputError } from '../../runs/engine/plan/errors.ts'
import { RUNS_OF_OPERATION } from '../../runs/engine/workloads/operation/operation-workload.ts'
import { loadUntrusted } from '../../runs/user-code/threads/load-untrusted.ts'
import { askPlanOptions } from './ask-campaign.ts'
import type { CampaignFlags } from './ask-campaign.ts'
import { RUNS_MAX, RUNS_OF_EACH, RUNS_OF_ONE, RUNS_OF_REAL_CODE } from './fuzz-budget.ts'
import { withTokens } from './with-tokens.ts'

export interface FuzzOptions extends CampaignFlags {
  readonly until?: string
  readonly accept?: readonly string[]
  readonly out?: string
  readonly fresh?: boolean
  readonly trust?: boolean
}

/** The request and its locks. */
export interface AskedFuzz {
  /** The arguments as they were typed. */
  readonly names: readonly string[]
  readonly locks: readonly AnyAlgorithm[]
  /** The locks that lack the tokens that `--fencing` needs. */
  readonly skipped: ReturnType<typeof withTokens>['skipped']
  readonly everyLock: boolean
  readonly request: FuzzRequest
  /** Whether no output needs all counterexamples. */
  readonly isBrief: boolean
  /** Whether each lock gets a line instead of a report. */
  readonly isTable: boolean
}

const runsFor = (locks: readonly AnyAlgorithm[]): number => {
  const [lock] = locks
  if (lock !== undefined && locks.every(isOperation)) return RUNS_OF_OPERATION
  if (locks.length !== 1 || lock === undefined) return RUNS_OF_EACH
  if (lock.realCode?.observed.whyOutlastsRuns !== undefined) return RUNS_MIN
  return isRealCode(lock) ? RUNS_OF_REAL_CODE : RUNS_OF_ONE
}

/** The saved request of the campaign in a folder. */
const savedRequest = (folder: string): ReturnType<typeof readHead> => {
  try {
    return readHead(folder)
  } catch (error) {
    if (!(error instanceof InputError)) throw error
    throw new InputError(`${error.message}; name the lock and its options to start again`)
  }
}

/**
 * Reads the arguments and options.
 *
 * @throws InputError for options that do not fit together
 */
export const askFuzz = async (
  names: readonly string[],
  options: FuzzOptions,
): Promise<AskedFuzz> => {
  const { until, guarantee, out } = options
  // `locksim fuzz --out found` alone continues with the earlier options.
  const isAlone = names.length === 0 && out !== undefined && options.fresh !== true
  const before = isAlone ? savedRequest(out) : undefined
  const wanted = before === undefined ? names : before.locks.map(({ reference }) => reference)
  const everyLock = wanted.length === 0
  const locks = everyLock
    ? algorithms
    : await loadUntrusted(
        [...new Set(wanted)],
        { typed: names, trust: options.trust },
        { runsInThreads: options.html === undefined },
      )
  const isTimed = options.time !== undefined && until !== 'found' && options.runs === undefined
  const byDefault = isTimed ? RUNS_MAX : runsFor(locks)
  const asked = {
    ...given({ timeMs: options.time, seed: options.seed, guarantee, runs: options.runs }),
    ...askPlanOptions(locks, options),
    ...(until === undefined ? {} : { until: oneOfWords('--until', until, UNTIL) }),
  }
  const request = {
    seed: 0,
    runs: byDefault,
    ...before?.asked,
    ...asked,
    workers: options.workers ?? availableParallelism(),
    isolate: options.isolate,
    ...given({ accept: options.accept, folder: out, fresh: options.fresh }),
  } as FuzzRequest
  const { able, skipped } = withTokens(locks, { everyLock, ...request })
  return {
    names,
    locks: able,
    skipped,
    everyLock,
    request,
    isBrief: [options.full, options.json, options.html, out].every((one) => one === undefined),
    isTable: able.length > 1 && options.json !== true,
  }
}

/** The options of the command for a request, without the number of runs, the seed and the number of threads. */
export const fuzzOptions = (request: FuzzRequest): readonly string[] => [
  ...campaignWords(request),
  ...(request.accept === undefined ? [] : ['--accept', request.accept.join(',')]),
  ...(request.isolate === true ? ['--isolate'] : []),
  ...(request.folder === undefined ? [] : ['--out', request.folder]),
]
