/** Checks a folder: compares every lock in it with its recorded results, and reports any difference. */

import type { AnyAlgorithm } from '#algorithms'
import { checkEffort } from '../../explain/examine/effort.ts'
import { given } from '../../engine/plan/defaults.ts'
import { didYouMean, InputError } from '../../engine/plan/errors.ts'
import { filesOf } from '../../engine/plan/loaded.ts'
import { changesSince, codeOf } from '../../files/lock-code.ts'
import type { LockCode } from '../../files/lock-code.ts'
import { algorithmNamed } from '../../engine/plan/resolve.ts'
import { applyingTo, checkStated } from '../../engine/plan/service-options.ts'
import type { StatedOptions } from '../../engine/plan/service-options.ts'
import type { TaskProgress } from '../../engine/runner/task-progress.ts'
import type { TaskEnd } from '../../user-code/threads/pool.ts'
import { inOrder } from '../fuzz/schedule.ts'
import { openWorkers, searchKeptOrFresh } from '../fuzz/workers.ts'
import type { IsolateOption, Workers } from '../fuzz/workers.ts'
import type { CheckCache } from './check-cache.ts'
import { checkTask, failedCheck } from './check-lock.ts'
import { FRESH_RUNS } from './differences.ts'
import type { Budget } from './differences.ts'
import { loadLocks, readFolder } from './folder.ts'
import type { RecordedLock } from './folder.ts'
import type { LockCheck, LockTask } from './lock-task.ts'
import { inShardOrder, parseShard, partOf } from './shard.ts'
import type { Shard } from './shard.ts'
import { sinceRecordOf } from './since-record.ts'
import { applyUpdates } from './update.ts'
import type { Change } from './update.ts'
import { hasOnlyOtherRuns } from './other-runs.ts'

/** The request for a check. */
export interface CheckRequest extends IsolateOption {
  readonly folder: string
  /** The first seed and the number of the random runs; as recorded if left out. */
  readonly seed?: number
  readonly runs?: number
  /** How many times the usual budget the deeper systematic runs get; as recorded if left out, or 1. */
  readonly effort?: number
  readonly workers: number
  /** What the servers of the locks are like, e.g. `{ persistence: 'always' }`. It is added to what is recorded. */
  readonly service?: StatedOptions
  /** Record the current results. */
  readonly update?: boolean
  /** Skip a lock that has passed before, if its files, its record, the options and locksim are the same. Not with `update`. */
  readonly cache?: boolean
  /** Check only these locks. With `update`, locks that are not in the folder yet are allowed. */
  readonly only?: readonly string[]
  /** Check one part of the locks, e.g. `'2/4'`. All parts together check each lock once. */
  readonly shard?: string
  /** Also run locks that are not part of the project in which locksim is installed. */
  readonly trust?: boolean
  readonly signal?: AbortSignal
  /** Called for each lock, in order. `all` are the names of all locks that are checked. */
  readonly lock?: (check: LockCheck, all: readonly string[]) => void
  readonly progress?: (share: number) => void
}

/** The result of a check. */
export interface CheckResult {
  readonly folder: string
  /** What the request has stated about the servers. */
  readonly service?: StatedOptions
  /** The part that was checked, with the number of locks in all parts. */
  readonly shard?: Shard & { readonly totalLocks: number }
  readonly locks: readonly LockCheck[]
  /** The changes that `update` wrote. */
  readonly changes: readonly Change[]
  /** Whether the check was interrupted before all locks were checked. Then nothing was written. */
  readonly interrupted: boolean
}

/** The requested locks. */
const chosen = (
  { folder, only, update }: CheckRequest,
  locks: readonly RecordedLock[],
): readonly RecordedLock[] => {
  if (only === undefined) return locks
  return [...new Set(only)].map((reference) => {
    const found = locks.find(({ algorithm }) => algorithm === reference)
    if (found !== undefined) return found
    if (update === true) {
      return { algorithm: reference, files: [], record: undefined, recordPath: undefined }
    }
    const names = locks.map(({ algorithm }) => algorithm)
    throw new InputError(
      `there is no lock "${reference}" in ${folder}${didYouMean(reference, names)}; it contains ${names.join(', ') || 'none'}`,
    )
  })
}

interface Selection extends Pick<CheckResult, 'shard'> {
  readonly locks: readonly RecordedLock[]
  readonly ofAllShards?: readonly RecordedLock[]
}

/** Reads the folder, and selects the locks to check. */
const select = async (request: CheckRequest): Promise<Selection> => {
  const { folder, update = false } = request
  const shard = request.shard === undefined ? undefined : parseShard('shard', request.shard)
  // An invalid file may be the record of any lock, so it stops the update of every shard.
  const locks = chosen(request, await readFolder(folder, update ? undefined : shard))
  if (locks.length === 0) {
    throw new InputError(
      `there are no counterexamples in ${folder}; \`npx locksim fuzz <lock> --out ${folder}\` finds counterexamples and saves them there`,
    )
  }
  if (shard === undefined) return { locks }
  const ofAllShards = inShardOrder(folder, locks)
  return {
    locks: partOf(ofAllShards, shard),
    shard: { ...shard, totalLocks: locks.length },
    ofAllShards,
  }
}

/**
 * What `fuzz --service` has stated in all counterexamples of a lock. What its module says is left out: it must not stay recorded when the
 * module no longer says it.
 */
const statedInFiles = ({ algorithm, files }: RecordedLock): StatedOptions => {
  const { statedOptions: ofModule = {} } = algorithmNamed(algorithm)
  const [first = {}, ...others] = files.map((one) => one.counterexample.plan.statedOptions ?? {})
  const isCommon = ([name, value]: readonly [string, unknown]): boolean =>
    !Object.hasOwn(ofModule, name) && others.every((one) => one[name] === value)
  return Object.fromEntries(Object.entries(first).filter(isCommon))
}

const budgetOf = (request: CheckRequest, lock: RecordedLock): Budget => {
  const { record } = lock
  const { seed, runs, service, effort = record?.effort ?? 1 } = request
  checkEffort(effort)
  const stated = { ...(record === undefined ? statedInFiles(lock) : record.service), ...service }
  return {
    seed: seed ?? record?.seed ?? 0,
    runs: runs ?? record?.runs ?? FRESH_RUNS,
    ...(effort !== 1 && { effort }),
    parameters: record?.parameters ?? {},
    service: applyingTo(algorithmNamed(lock.algorithm), stated),
  }
}

/** The changes in the code of a lock since its counterexamples were recorded. */
const editsOf = ({ files }: RecordedLock, now: LockCode = {}): readonly string[] => {
  const changes = files.flatMap(({ counterexample: { code } }) =>
    code === undefined ? [] : changesSince(code, now),
  )
  return [...new Set(changes)]
}

const taskOf = async (request: CheckRequest, lock: RecordedLock): Promise<LockTask> => {
  const budget = budgetOf(request, lock)
  const code = await codeOf(algorithmNamed(lock.algorithm))
  return {
    ...lock,
    budget,
    edits: editsOf(lock, code),
    sinceRecord: sinceRecordOf(lock, budget, code),
    hasOnlyOtherRuns: hasOnlyOtherRuns(lock.record, budget, code),
    update: request.update ?? false,
  }
}

const cacheFor = async (request: CheckRequest): Promise<CheckCache | undefined> => {
  if (request.cache !== true || request.update === true) return undefined
  const { folder, seed, runs, effort, service, isolate, trust } = request
  const { openCheckCache } = await import('./check-cache.ts')
  return openCheckCache(folder, { seed, runs, effort, service, isolate, trust })
}

const runTask = async (
  crew: Workers,
  task: LockTask,
  cache: CheckCache | undefined,
): Promise<TaskEnd<LockCheck>> => {
  const algorithm = algorithmNamed(task.algorithm)
  if (cache === undefined) return crew.run(checkTask, algorithm, task)
  const { inputsTask } = await import('./inputs-task.ts')
  const ended = await crew.run(inputsTask, algorithm, {
    task,
    files: (await filesOf(algorithm)) ?? [],
  })
  if ('lockError' in ended) return ended
  const { check: answer, inputs } = ended.answer
  if (inputs !== undefined) cache.put(task, answer, inputs)
  return { answer }
}

/**
 * Checks a folder. The number of threads does not affect the result.
 *
 * @param progress where the runs of all locks are counted
 * @throws InputError if the folder or a file in it is invalid, or cannot be written
 */
export const check = async (
  request: CheckRequest,
  progress?: TaskProgress,
): Promise<CheckResult> => {
  const { folder, workers, update = false, signal } = request
  const { locks, shard, ofAllShards } = await select(request)
  const names = locks.map(({ algorithm }) => algorithm)
  const cache = await cacheFor(request)
  const known = locks.map((lock) => cache?.get(lock))
  const open = locks.filter((_, index) => known[index] === undefined)
  await loadLocks(open, { typed: request.only, trust: request.trust })
  const lockOf = ({ algorithm }: Pick<LockTask, 'algorithm'>): AnyAlgorithm =>
    algorithmNamed(algorithm)
  // An option may be for a lock that is not loaded. `budgetOf` still refuses one that no service has.
  if (shard === undefined && open.length === locks.length)
    checkStated('--service', locks.map(lockOf), request.service)
  const tasks = await Promise.all(
    locks.map(async (lock, index) => known[index] ?? taskOf(request, lock)),
  )
  const crew = openWorkers(open.map(lockOf), workers)
  /** Undefined if it was interrupted. */
  const checkOf = async (task: LockTask | LockCheck): Promise<LockCheck | undefined> => {
    if ('verdicts' in task) return task
    const ended = await searchKeptOrFresh(request, (keeping) =>
      runTask(crew.within({ keeping, ...given({ progress }) }), task, cache),
    )
    if ('answer' in ended) return ended.answer
    return ended.lockError.kind === 'closed'
      ? undefined
      : failedCheck(task, ended.lockError, lockOf(task))
  }
  const checks: LockCheck[] = []
  let isCut = false
  const stop = (): void => void crew.close()
  signal?.addEventListener('abort', stop)
  try {
    await inOrder(tasks, checkOf, {
      lanes: crew.lanes,
      isOver: () => signal?.aborted === true,
      taken(one) {
        isCut ||= one === undefined
        if (isCut || one === undefined) return
        checks.push(one)
        request.lock?.(one, names)
        request.progress?.(checks.length / tasks.length)
      },
    })
  } finally {
    signal?.removeEventListener('abort', stop)
    await crew.close()
  }
  const interrupted = checks.length < tasks.length
  const changes = update && !interrupted ? await applyUpdates(folder, checks, ofAllShards) : []
  return {
    folder,
    ...given({ service: request.service, shard }),
    locks: checks,
    changes,
    interrupted,
  }
}
