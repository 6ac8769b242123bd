/** A pool of threads for untrusted code. A thread that hangs, dies or uses all memory is replaced, and its task reports that. */

import type { Worker } from 'node:worker_threads'
import { LocksimBug, SimulationError } from '#sim'
import { StartError } from '../load/start-error.ts'
import { InputError } from '../../engine/plan/errors.ts'
import { createTaskLock } from './task-lock.ts'
import { readHeartbeat } from '../../engine/run/heartbeat.ts'
import { SharedStateError } from '../../engine/runner/kept-packages.ts'
import { shortcuts } from '../../engine/runner/shortcuts.ts'
import type { Answered, GuardedTask, Thrown } from './thread.ts'
import { openWatch } from './watch.ts'
import type { Limits, Watched } from './watch.ts'

/** The reason why a thread did not finish its task. */
export interface FatalLockError {
  readonly kind: 'stalled' | 'out-of-memory' | 'died' | 'closed'
  /** The last run that it began; undefined if it began none, for example while loading a module. */
  readonly beat: number | undefined
  /** Completes "the lock …", e.g. `did not end one of its steps within 10 s`. */
  readonly message: string
}

/** The error for a module that ended its thread while it was loaded. */
export const loadingError = (reference: string, { kind, message }: FatalLockError): InputError => {
  const hint = kind === 'stalled' ? '; does it contain an endless loop?' : ''
  return new InputError(
    `${reference}: its module ${message}${hint}`,
    kind === 'stalled' ? { code: 'hangs' } : {},
  )
}

/** How a task ended. */
export type TaskEnd<Answer> = { readonly answer: Answer } | { readonly lockError: FatalLockError }

/** A compiled module of locksim, and the exported function that runs one task. */
export interface TaskEntry {
  readonly filename: URL
  readonly name: string
}

/** The code to run, the number of threads, and their limits. */
export interface PoolOptions extends TaskEntry, Limits {
  readonly workers: number
}

/** An open pool. */
export interface GuardedPool<Task, Answer> {
  /**
   * Runs a task in one of the threads. Errors of the task are thrown here; the loss of its thread is a result.
   *
   * @param interrupt once it is aborted, a task that makes no progress soon ends with a lock error of the kind `closed`
   */
  run(task: Task, interrupt?: AbortSignal): Promise<TaskEnd<Answer>>
  /** The same threads for another kind of task. They keep the modules that they have loaded. */
  withEntry<OtherTask, OtherAnswer>(entry: TaskEntry): GuardedPool<OtherTask, OtherAnswer>
  /** Ends all threads. Tasks that are still running end with a lock error of the kind `closed`. */
  close(): Promise<void>
}

/** Memory at which V8 itself ends a thread, as a multiple of its limit. High, because one array that exceeds it ends the whole process. */
const HARD_LIMIT = 4

const rebuilt = ({ kind, message, stack, code }: Thrown): Error => {
  const error =
    kind === 'start' || kind === 'input'
      ? new (kind === 'start' ? StartError : InputError)(message, { code })
      : new { simulation: SimulationError, 'shared-state': SharedStateError, other: Error }[kind](
          message,
        )
  if (stack !== undefined) error.stack = stack
  return error
}

/** The answer of a thread; its error is thrown. */
export const unpackAnswer = (answered: Answered): { readonly answer: unknown } => {
  if ('thrown' in answered) throw rebuilt(answered.thrown)
  return answered
}

const lockErrorOf = (
  error: unknown,
  { blame, run }: Pick<Watched, 'blame'> & { readonly run: number | undefined },
  { stallMs, heapMb }: Required<Limits>,
): FatalLockError => {
  if (blame === 'stalled') {
    const what = run === undefined ? 'did not finish loading' : 'did not end one of its steps'
    return { kind: 'stalled', beat: run, message: `${what} within ${stallMs / 1_000} s` }
  }
  const { code, message } = error as { readonly code?: string; readonly message?: string }
  if (blame === 'out-of-memory' || code === 'ERR_WORKER_OUT_OF_MEMORY') {
    return { kind: 'out-of-memory', beat: run, message: `took more than ${heapMb} MiB of memory` }
  }
  const exit = /exited with code: (-?\d+)/.exec(message ?? '')?.[1]
  const how =
    exit === undefined
      ? `threw ${message ?? String(error)} outside of its functions`
      : `called process.exit(${exit}) or ended its thread in another way`
  return { kind: 'died', beat: run, message: how }
}

/** Starts threads. Most commands need none, so the library behind them is only loaded here. */
const openThreads = async (workers: number, heapMb: number) => {
  const { Piscina } = await import('piscina')
  const pool = new Piscina<GuardedTask, Answered>({
    filename: new URL('./thread.js', import.meta.url).href,
    name: 'runGuarded',
    // With equal limits a lost thread is replaced while tasks wait.
    minThreads: workers,
    maxThreads: workers,
    resourceLimits: { maxOldGenerationSizeMb: HARD_LIMIT * heapMb },
  })
  // A thread that dies between two tasks is replaced like any other.
  pool.on('error', () => undefined)
  return pool
}

const openThreadPool = <Task, Answer>({
  workers,
  stallMs = 10_000,
  heapMb = 512,
  ...firstEntry
}: PoolOptions): GuardedPool<Task, Answer> => {
  let threads: readonly Worker[] = []
  const opening = openThreads(workers, heapMb).then((pool) => {
    ;({ threads } = pool)
    return pool
  })
  const limits = { stallMs, heapMb }
  const watch = openWatch(
    limits,
    () =>
      threads.reduce((sum, thread) => sum + thread.performance.eventLoopUtilization().active, 0),
    shortcuts()?.clockRate(),
  )
  const turns = createTaskLock()
  let isClosed = false

  /** Undefined if another task may have caused the failure. */
  const attempt = async (
    { filename, name }: TaskEntry,
    task: unknown,
    interrupt: AbortSignal | undefined,
  ): Promise<TaskEnd<unknown> | undefined> => {
    const pool = await opening
    const watched = watch.begin(interrupt)
    const { memory, stop } = watched
    let answered: Answered
    try {
      const sent = { filename: filename.href, name, task, memory }
      answered = await pool.run(sent, { signal: stop.signal })
    } catch (error) {
      const { run } = readHeartbeat(memory)
      if (isClosed || watched.blame === 'abandoned')
        return { lockError: { kind: 'closed', beat: run, message: 'was stopped' } }
      if (watched.blame === 'out-of-memory' && watched.isSuspect) return undefined
      return { lockError: lockErrorOf(error, { blame: watched.blame, run }, limits) }
    } finally {
      watch.end(watched)
    }
    return unpackAnswer(answered)
  }

  const withEntry = <Given, Result>(entry: TaskEntry): GuardedPool<Given, Result> => ({
    withEntry,
    async run(task, interrupt) {
      if (isClosed) throw new LocksimBug('a task was given to a pool that is closed')
      let ended = await turns.shared(() => attempt(entry, task, interrupt))
      // Tasks are repeatable, so running it alone shows whether it was the one that used the memory.
      while (ended === undefined) {
        ended = await turns.exclusive(async () => {
          await watch.settled()
          return attempt(entry, task, interrupt)
        })
      }
      return ended as TaskEnd<Result>
    },
    async close() {
      isClosed = true
      watch.close()
      const pool = await opening
      await pool.destroy()
    },
  })
  return withEntry(firstEntry)
}

/** Gives a pool that takes the place of new threads, or undefined if these options need them. */
export type LendPool = <Task, Answer>(options: PoolOptions) => GuardedPool<Task, Answer> | undefined

let lend: LendPool | undefined

/** For a process that runs many commands on code that it trusts, as the tests do: a new thread is three times as slow as a warm one. */
export const lendPools = (lender: LendPool | undefined): void => {
  lend = lender
}

/** Opens a pool and starts its threads. */
export const openPool = <Task, Answer>(options: PoolOptions): GuardedPool<Task, Answer> =>
  lend?.<Task, Answer>(options) ?? openThreadPool(options)
