/** `fuzz`: runs a lock with many random plans, and returns a counterexample of each violated guarantee and the coverage. */

import type { AnyAlgorithm } from '#algorithms'
import { planDrawer } from '../draw/draw.ts'
import { PART_RUNS, partsOf, planOfRun } from '../explore/campaign.ts'
import type { RunRange } from '../explore/campaign.ts'
import { explainedOf } from '../explore/smallest.ts'
import type { Violation } from '../explore/smallest.ts'
import type { CampaignSum } from '../explore/sum.ts'
import { InputError } from '../plan/errors.ts'
import { fencingOf } from '../plan/fencing.ts'
import { isReachable, isTrusted, referenceOf } from '../plan/loaded.ts'
import { parametersOf } from '../plan/resolve.ts'
import { checkersOf } from '../run/outcome.ts'
import { auditDeterminism } from '../sandbox/threads/audit.ts'
import type { PlansPool } from '../sandbox/threads/plans-pool.ts'
import { takeLoadedThread } from '../sandbox/threads/rehearse.ts'
import { watchCode } from './code.ts'
import type { WatchedCode } from './code.ts'
import { until } from './deadline.ts'
import { openFolder } from './fuzz-folder.ts'
import type { Notice } from './fuzz-folder.ts'
import type { FuzzProgress, FuzzRequest, FuzzResult } from './fuzz-request.ts'
import { sourceOf } from './campaign-options.ts'
import { FuzzState } from './fuzz-state.ts'
import type { Journal } from './journal.ts'
import {
  counterexampleOfRun,
  inOrder,
  isWhole,
  LOST_MAX,
  partJob,
  probedBy,
  probeJob,
  sumOfPart,
} from './schedule.ts'
import { startTimeLimits } from './time-limits.ts'
import type { TimeLimits } from './time-limits.ts'
import { openWorkers, thisThread, workerOf } from './workers.ts'
import type { Workers } from './workers.ts'

/** Checks the request before the first run. */
const check = (algorithm: AnyAlgorithm, request: FuzzRequest): void => {
  if (request.until === 'time' && request.timeMs === undefined) {
    throw new InputError('until "time" needs a time limit (--time)')
  }
  const { guarantee } = request
  const guarantees = checkersOf(algorithm).map((checker) => checker.guarantee)
  if (guarantee !== undefined && !guarantees.includes(guarantee)) {
    throw new InputError(
      `no checker covers "${guarantee}" for ${algorithm.name}; expected one of ${guarantees.join(', ')}`,
    )
  }
  fencingOf(algorithm, parametersOf(algorithm, request.parameters ?? {}), request.fencing)
  planDrawer(algorithm, sourceOf(request))
}

/** Where and how long a campaign runs. */
interface Resources {
  readonly workers: Workers
  /** For a campaign that ends with the first violation: starting threads takes longer than its first runs. */
  readonly nearby: Workers
  readonly limits: TimeLimits
  readonly code: WatchedCode
  readonly journal: Journal | undefined
}

const campaign = async (
  state: FuzzState,
  algorithm: AnyAlgorithm,
  request: FuzzRequest,
  { workers, nearby, limits, code, journal }: Resources,
): Promise<FuzzResult> => {
  const { runs, signal: interrupt } = request
  const report = (): void => request.progress?.(state.progress)
  const sumOf = async (part: RunRange, by: Workers): Promise<CampaignSum> => {
    const known = journal?.known(part)
    if (known !== undefined) return known
    const { source, wanted } = state
    const limited = by.within({ deadline: limits.runs, interrupt })
    const sum = await sumOfPart(limited, algorithm, { ...part, ...wanted, source })
    const isFinal = isWhole(sum, part) || sum.lost >= LOST_MAX
    if (isFinal && journal !== undefined && (await code.edited()).length === 0)
      journal.add(part, sum)
    return sum
  }
  const runAll = (parts: Iterable<RunRange>, by: Workers): Promise<void> =>
    inOrder(parts, (part) => sumOf(part, by), {
      lanes: by.lanes,
      isOver: () => state.isOver(),
      taken(sum, part) {
        state.take(sum, part)
        report()
      },
    })
  const { isShort } = state
  const begun = isShort ? Math.min(runs, PART_RUNS) : 0
  try {
    report()
    if (isShort) await runAll(partsOf({ from: 0, to: begun }, { isShort }), nearby)
    await runAll(partsOf({ from: begun, to: runs }), workers)
  } finally {
    journal?.close()
  }
  const { probes, shrinking } = limits.afterRuns()
  const { probing } = state
  if (probing !== undefined) {
    const limited = workers.within({ deadline: probes, interrupt })
    state.probed = await probedBy(limited, algorithm, probing)
  }
  const shrinkers = (isShort ? nearby : workers).within({ deadline: shrinking })
  const explained = state.violations().map(async (violation) => ({
    violation,
    ...(await counterexampleOfRun(shrinkers, algorithm, violation)),
  }))
  return state.result(await Promise.all(explained))
}

/** The number of plans that the audit repeats during the campaign. */
const AUDITED = 5

/** Audits a module of the user: reports plans that give different runs. */
const nondeterminismOf = async (
  algorithm: AnyAlgorithm,
  request: FuzzRequest,
  loaded: PlansPool | undefined,
): Promise<readonly string[]> => {
  const plans = Array.from({ length: Math.min(AUDITED, request.runs) }, (_, number) =>
    planOfRun(algorithm, sourceOf(request), number),
  )
  const found = await auditDeterminism(
    { reference: referenceOf(algorithm), plans },
    { loaded, interrupt: request.signal },
  )
  // Errors that ended a run are found by the campaign itself.
  return found
    .filter(({ kind }) => kind === 'stateful' || kind === 'fresh')
    .map(({ message }) => message)
}

/** The threads for a campaign: more than it has parts would be useless. */
const threadCountOf = ({ workers = 1, runs }: FuzzRequest): number =>
  Math.min(workers, Math.ceil(runs / PART_RUNS))

/** Runs a campaign and the audit. Its findings name the first event that differs, so they replace those of the campaign. */
const auditedCampaign = async (
  algorithm: AnyAlgorithm,
  request: FuzzRequest,
  { workers, ...files }: Pick<Resources, 'workers' | 'code' | 'journal'>,
): Promise<FuzzResult> => {
  const state = new FuzzState(algorithm, request)
  const limits = startTimeLimits(request)
  try {
    const isSuspect = isReachable(algorithm) && !isTrusted(algorithm)
    const loaded = isSuspect ? takeLoadedThread(referenceOf(algorithm)) : undefined
    const audit = isSuspect ? nondeterminismOf(algorithm, request, loaded) : Promise.resolve([])
    const guarded = loaded === undefined ? workers : workerOf(loaded)
    const nearby = isTrusted(algorithm) ? thisThread : guarded
    const isOneThread = loaded !== undefined && threadCountOf(request) === 1
    // The audit needs a module that has made no other runs.
    if (isOneThread || (loaded !== undefined && state.isShort)) await audit
    const resources = { ...files, limits, nearby, workers: isOneThread ? nearby : workers }
    const run = campaign(state, algorithm, request, resources)
    const [result, nondeterminism] = await Promise.all([run, audit])
    const isKnown = nondeterminism.length > 0 && result.stopped !== 'mishaps'
    return isKnown ? { ...result, nondeterminism } : result
  } finally {
    limits.close()
  }
}

/** Callbacks for campaigns of several locks. */
export interface Watcher {
  /** Called when a lock is finished. */
  readonly finished?: (result: FuzzResult) => void
  readonly progress?: (algorithm: AnyAlgorithm, progress: FuzzProgress) => void
  /** Called if the code of a lock has changed since or during its campaign. */
  readonly notice?: Notice
}

/**
 * Runs campaigns, one lock after the other. The same request gives the same results with any number of threads. Locks
 * that other threads cannot load run in this one.
 *
 * @throws InputError for an invalid request, and for a folder with other files
 */
export const fuzzEach = async (
  algorithms: readonly AnyAlgorithm[],
  request: FuzzRequest,
  watcher: Watcher = {},
): Promise<readonly FuzzResult[]> => {
  for (const algorithm of algorithms) check(algorithm, request)
  const codes = new Map<AnyAlgorithm, WatchedCode>()
  for (const algorithm of algorithms) codes.set(algorithm, await watchCode(algorithm))
  const folder =
    request.folder === undefined
      ? undefined
      : openFolder(request.folder, codes, request, watcher.notice)
  const workers = openWorkers(algorithms, threadCountOf(request))
  const results: FuzzResult[] = []
  try {
    for (const [algorithm, code] of codes) {
      if (request.signal?.aborted === true) break
      const watched: FuzzRequest = {
        ...request,
        progress(progress) {
          request.progress?.(progress)
          watcher.progress?.(algorithm, progress)
        },
      }
      const journal = folder?.journalOf(algorithm)
      const audited = await auditedCampaign(algorithm, watched, { workers, code, journal })
      const result = { ...audited, edited: await code.edited() }
      if (result.edited.length > 0) {
        folder?.forget(algorithm)
        watcher.notice?.(
          `edited during the campaign of ${algorithm.name}: ${result.edited.join(', ')}. Its results may come from different code; run it again`,
        )
      }
      results.push(folder === undefined ? result : folder.keep(result))
      watcher.finished?.(results.at(-1) as FuzzResult)
    }
  } finally {
    await workers.close()
  }
  return results
}

/**
 * Runs a campaign of one lock.
 *
 * @throws InputError for an invalid request, and for a folder with other files
 */
export const fuzz = async (algorithm: AnyAlgorithm, request: FuzzRequest): Promise<FuzzResult> => {
  const [result] = await fuzzEach([algorithm], request)
  return result ?? new FuzzState(algorithm, request).result([])
}

/** The same synchronously in this thread, also for a lock that is in no file. Writes no files. */
export const fuzzHere = (algorithm: AnyAlgorithm, request: FuzzRequest): FuzzResult => {
  check(algorithm, request)
  const state = new FuzzState(algorithm, request)
  const limits = startTimeLimits(request)
  try {
    for (const part of partsOf({ from: 0, to: request.runs }, state)) {
      if (state.isOver()) break
      const input = { ...part, ...state.wanted, source: state.source }
      state.take(
        until(limits.runs, () => partJob.work(algorithm, input, [])),
        part,
      )
    }
    const { probes, shrinking } = limits.afterRuns()
    const { probing } = state
    if (probing !== undefined)
      state.probed = until(probes, () => probeJob.work(algorithm, probing, []))
    const explain = (violation: Violation) => ({ violation, ...explainedOf(algorithm, violation) })
    return state.result(until(shrinking, () => state.violations().map(explain)))
  } finally {
    limits.close()
  }
}
