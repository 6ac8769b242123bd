/** `fuzz`: runs a lock with many random plans, and returns a counterexample of each violated guarantee and the coverage. */

import type { AnyAlgorithm } from '#algorithms'
import { isRealCode } from '#algorithms'
import { planDrawer } from '../../plans/random/draw.ts'
import { acceptedBy } from '../../engine/run/accepted-limits.ts'
import { PART_RUNS, planOfRun } from './campaign.ts'
import { InputError } from '../../engine/plan/errors.ts'
import { fencingOf } from '../../engine/plan/fencing.ts'
import { isLoaded, isReachable, isTrusted, referenceOf } from '../../engine/plan/loaded.ts'
import { wrap } from '../../engine/plan/wrap.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { parametersOf } from '../../engine/plan/resolve.ts'
import { keptOrFresh } from '../../engine/runner/kept-packages.ts'
import type { Keeping } from '../../engine/runner/kept-packages.ts'
import { askableOf } from '../../engine/workloads/index.ts'
import { auditDeterminism } from '../../user-code/threads/audit.ts'
import type { PlansPool } from '../../user-code/threads/plans-pool.ts'
import { takeLoadedThread } from '../../user-code/threads/dry-run.ts'
import { watchCode } from './code.ts'
import type { WatchedCode } from './code.ts'
import { openFolder } from './fuzz-folder.ts'
import type { Notice } from './fuzz-folder.ts'
import type { FuzzRequest, FuzzResult } from './fuzz-request.ts'
import { sourceOf } from './campaign-options.ts'
import { FuzzState } from './fuzz-state.ts'
import { StatusBoard } from './fuzz-status.ts'
import type { FuzzStatus } from './fuzz-status.ts'
import type { Journal } from './journal.ts'
import { FIRST_STORY_PHASES, PHASES, phasesWith } from './phases.ts'
import { runPhases, runPhasesHere } from './run-phases.ts'
import { isWhole, LOST_MAX, plansTask, sumOfPart } from './schedule.ts'
import { startTimeLimits } from './time-limits.ts'
import { openWorkers, searchKeptOrFresh, thisThread, workerOf } from './workers.ts'
import type { Workers } from './workers.ts'

/** Checks the request before the first run. */
const check = (algorithm: AnyAlgorithm, request: FuzzRequest): void => {
  if (request.until === 'time' && request.timeMs === undefined) {
    throw new InputError('until "time" needs a time limit (--time)')
  }
  acceptedBy(algorithm, request.accept)
  const { guarantee } = request
  const guarantees = askableOf(algorithm)
  if (guarantee !== undefined && !guarantees.includes(guarantee)) {
    throw new InputError(
      `no checker covers "${guarantee}" for ${algorithm.name}; expected one of ${guarantees.join(', ')}`,
    )
  }
  fencingOf(algorithm, parametersOf(algorithm, request.parameters ?? {}), request.fencing)
  planDrawer(algorithm, sourceOf(request))
}

/** The phases of a campaign that can be resumed: random runs are read from its journal, or added to it. */
const resumingFrom = (journal: Journal, code: WatchedCode, state: FuzzState) => {
  const send: typeof sumOfPart = async (workers, algorithm, part) => {
    const range = { from: part.from, to: part.to }
    const known = journal.known(range)
    // The sum of a whole part does not say at which run a campaign would have ended.
    if (known !== undefined && (state.isShort || !state.endsWith(known))) return known
    const sum = await sumOfPart(workers, algorithm, part)
    const isFinal = isWhole(sum, range) || sum.lost >= LOST_MAX
    if (isFinal && (await code.edited()).length === 0 && !state.isAbandoned) journal.add(range, sum)
    return sum
  }
  return phasesWith({ runs: { send } })
}

/** The number of plans that the audit repeats during the campaign. */
const AUDITED = 5

const auditedPlans = (algorithm: AnyAlgorithm, request: FuzzRequest): readonly Plan[] =>
  Array.from({ length: Math.min(AUDITED, request.runs) }, (_, number) =>
    planOfRun(algorithm, sourceOf(request), number),
  )

/** Audits a module of the user: reports plans that give different runs. */
const nondeterminismOf = async (
  algorithm: AnyAlgorithm,
  request: FuzzRequest,
  {
    loaded,
    guarded,
    keeping,
  }: { loaded: PlansPool | undefined; guarded: Workers; keeping: Keeping },
): Promise<readonly string[]> => {
  const plans = auditedPlans(algorithm, request)
  if (keeping !== 'fresh' && algorithm.realCode?.hooks.largePackages !== undefined) {
    // If a repetition differs, the campaign begins again, and the audit below looks for the cause.
    await guarded
      .within({ keeping: 'audited', interrupt: request.signal })
      .run(plansTask, algorithm, plans)
    return []
  }
  const found = await auditDeterminism(
    { reference: referenceOf(algorithm), plans },
    { loaded, interrupt: request.signal, isRealCode: isRealCode(algorithm) },
  )
  // Errors that ended a run are found by the campaign itself.
  return found
    .filter(({ kind }) => kind === 'stateful' || kind === 'fresh')
    .map(({ message }) => message)
}

/** The threads for a campaign: more than it has parts would be useless. */
const threadCountOf = ({ workers = 1, runs }: FuzzRequest): number =>
  Math.min(workers, Math.ceil(runs / PART_RUNS))

/** What one attempt at a campaign uses. */
interface Attempt {
  readonly workers: Workers
  /** The thread that has loaded the lock. */
  readonly loaded: PlansPool | undefined
  readonly code: WatchedCode
  readonly journal: Journal | undefined
  readonly keeping: Keeping
  /** From when the time limit counts: all attempts share it. */
  readonly beganMs: number
}

/** Runs a campaign and the audit. Its findings name the first event that differs, so they replace those of the campaign. */
const auditedCampaign = async (
  algorithm: AnyAlgorithm,
  request: FuzzRequest,
  { workers, loaded, code, journal, keeping, beganMs }: Attempt,
  { begun, isBrief = false }: Watcher,
): Promise<FuzzResult> => {
  const state = new FuzzState(algorithm, request, beganMs)
  const board = new StatusBoard(state)
  const limits = startTimeLimits(request, { isBrief, beganMs })
  try {
    const isSuspect = isReachable(algorithm) && !isTrusted(algorithm)
    const guarded = (loaded === undefined ? workers : workerOf(loaded)).within({ keeping })
    const audit = isSuspect
      ? nondeterminismOf(algorithm, request, { loaded, guarded, keeping })
      : Promise.resolve([])
    const nearby = isTrusted(algorithm) ? thisThread : guarded
    const isOneThread = loaded !== undefined && threadCountOf(request) === 1
    // The audit needs a module that has made no other runs.
    if (isOneThread || (loaded !== undefined && state.mayEndEarly)) board.phase = 'audit'
    begun?.(algorithm, () => board.now())
    if (board.phase === 'audit') await audit
    const resources = { board, nearby, workers: isOneThread ? nearby : workers.within({ keeping }) }
    const isFirstStory =
      isBrief && state.isShort && isTrusted(algorithm) && request.guarantee !== undefined
    const usual = isFirstStory ? FIRST_STORY_PHASES : PHASES
    const phases = journal === undefined ? usual : resumingFrom(journal, code, state)
    const run = runPhases(phases, { state, limits, isBrief }, resources)
    const [result, nondeterminism] = await Promise.all([run, audit])
    const isKnown = nondeterminism.length > 0 && result.stopped !== 'mishaps'
    return isKnown ? { ...result, nondeterminism } : result
  } finally {
    // After an error, other threads may still be at work.
    state.isAbandoned = true
    journal?.close()
    limits.close()
  }
}

/** What is left of 80 columns after the name of the command. */
const NOTICE_COLUMNS = 71

const slowFilesLines = ({ name, realCode }: AnyAlgorithm): readonly string[] => {
  const { text, line } = realCode?.notes.slowFiles ?? {}
  return text === undefined ? [] : [...wrap(`${name}: ${text}`, NOTICE_COLUMNS), `  ${line}`]
}

/** What the command adds to a request. */
export interface Watcher {
  /** Whether the results are only for a brief report, which needs few counterexamples. */
  readonly isBrief?: boolean
  /** When it began to load the locks, by `performance.now()`. That counts for the time limit of the first. */
  readonly beganMs?: number
  /** Called when a lock begins, with a function that can be called at any time. */
  readonly begun?: (algorithm: AnyAlgorithm, status: () => FuzzStatus) => void
  /** Called when a lock is finished. */
  readonly finished?: (result: FuzzResult) => void
  /** Called if the code of a lock has changed since or during its campaign, or is needlessly slow to load. */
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
      for (const line of slowFilesLines(algorithm)) watcher.notice?.(line)
      const loaded = isLoaded(algorithm) ? takeLoadedThread(referenceOf(algorithm)) : undefined
      const beganMs = (results.length === 0 ? watcher.beganMs : undefined) ?? performance.now()
      const audited = await searchKeptOrFresh(request, (keeping) => {
        // The runs so far may have hidden something.
        if (keeping === 'fresh' && request.isolate !== true) folder?.forget(algorithm)
        const journal = folder?.journalOf(algorithm)
        return auditedCampaign(
          algorithm,
          request,
          { workers, loaded, code, journal, keeping, beganMs },
          watcher,
        )
      })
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
  return result ?? new FuzzState(algorithm, request).result()
}

/** The same synchronously in this thread, also for a lock that is in no file. Writes no files. */
export const fuzzHere = (algorithm: AnyAlgorithm, request: FuzzRequest): FuzzResult => {
  check(algorithm, request)
  const limits = startTimeLimits(request)
  try {
    const search = (keeping: Keeping) =>
      runPhasesHere(PHASES, { state: new FuzzState(algorithm, request), limits }, keeping)
    return request.isolate === true ? search('fresh') : keptOrFresh(search)
  } finally {
    limits.close()
  }
}
