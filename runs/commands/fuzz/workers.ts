/** Workers run tasks: in this thread, or in threads that may crash. Tasks are plain data, so other machines could run them too. */

import { warn } from '../../engine/plan/warn.ts'
import { setImmediate } from 'node:timers/promises'
import type { AnyAlgorithm } from '#algorithms'
import { isReachable, isTrusted, referenceOf } from '../../engine/plan/loaded.ts'
import type { TaskProgress } from '../../engine/runner/task-progress.ts'
import { SharedStateError, sharedStateIn } from '../../engine/runner/kept-packages.ts'
import type { Keeping } from '../../engine/runner/kept-packages.ts'
import { Runner } from '../../engine/runner/runner.ts'
import { lockOf } from '../../user-code/threads/load-in-thread.ts'
import { openPool } from '../../user-code/threads/pool.ts'
import type { TaskEnd, GuardedPool, TaskEntry } from '../../user-code/threads/pool.ts'
import type { PlansPool } from '../../user-code/threads/plans-pool.ts'
import type { Deadline } from './deadline.ts'
import { searchDeadlineOf } from './deadline.ts'

/** Work on one lock, or on several versions of it. Input and result are plain data. */
export interface WorkerTask<Input, Answer> {
  /** The URL of the module that exports this task, and the name of the export. */
  readonly module: string
  readonly name: string
  readonly work: (runner: Runner, input: Input, others: readonly Runner[]) => Answer
}

/** What ends tasks early, and where they report their progress. */
interface TaskControls {
  /** From then on, their searches end with what they have found. */
  readonly deadline?: Deadline
  /** Once it is aborted, a task that hangs soon ends with a lock error of the kind `closed`. */
  readonly interrupt?: AbortSignal | undefined
  readonly progress?: TaskProgress
  /** Unless it is `fresh`, the default, tasks may throw a `SharedStateError`. */
  readonly keeping?: Keeping
}

/** Runs tasks, one after the other or several at once. */
export interface Workers {
  /** The number of tasks that should run at a time. */
  readonly lanes: number
  run<Input, Answer>(
    task: WorkerTask<Input, Answer>,
    algorithm: AnyAlgorithm,
    input: Input,
    others?: readonly AnyAlgorithm[],
  ): Promise<TaskEnd<Answer>>
  /** The same workers, with these further controls for their tasks. */
  within(controls: TaskControls): Workers
  /** Ends running tasks with an error of the kind `closed`. */
  close(): Promise<void>
}

type SentControls = Omit<TaskControls, 'interrupt'>

/** Does a task in this thread, with a runner for each lock. */
export const workHere = <Input, Answer>(
  { work }: Pick<WorkerTask<Input, Answer>, 'work'>,
  locks: readonly AnyAlgorithm[],
  input: Input,
  { deadline, ...controls }: SentControls,
): Answer => {
  const shared = { ...controls, deadline: deadline && searchDeadlineOf(deadline) }
  const [runner, ...others] = locks.map((lock) => new Runner(lock, shared))
  return work(runner as Runner, input, others)
}

const here = (controls: TaskControls): Workers => ({
  lanes: 1,
  within: (more) => here({ ...controls, ...more }),
  async run(task, algorithm, input, others = []) {
    const answer = workHere(task, [algorithm, ...others], input, controls)
    // Lets the event loop run, so that signals can arrive.
    await setImmediate()
    return { answer }
  },
  close: () => Promise.resolve(),
})

/** Runs each task in this thread. */
export const thisThread: Workers = here({})

/** A task as it is sent to a thread. */
interface SentTask extends SentControls {
  readonly module: string
  readonly name: string
  /** The lock, and the others. */
  readonly references: readonly string[]
  readonly input: unknown
}

/** Runs a task in a thread, which loads the locks again. */
export const runSentTask = async ({
  module,
  name,
  references,
  input,
  ...controls
}: SentTask): Promise<unknown> => {
  const tasks = (await import(module)) as Readonly<Record<string, WorkerTask<unknown, unknown>>>
  const locks: AnyAlgorithm[] = []
  for (const reference of references) locks.push((await lockOf(reference)).lock)
  return workHere(tasks[name] as WorkerTask<unknown, unknown>, locks, input, controls)
}

const ENTRY: TaskEntry = { filename: new URL(import.meta.url), name: 'runSentTask' }

/** The threads behind workers. */
interface TaskThreads {
  readonly lanes: number
  pool(): GuardedPool<SentTask, unknown>
  close(): Promise<void>
}

const inThreads = (threads: TaskThreads, controls: TaskControls = {}): Workers => ({
  lanes: threads.lanes,
  within: (more) => inThreads(threads, { ...controls, ...more }),
  async run<Input, Answer>(
    task: WorkerTask<Input, Answer>,
    algorithm: AnyAlgorithm,
    input: Input,
    others: readonly AnyAlgorithm[] = [],
  ) {
    const locks = [algorithm, ...others]
    // Other threads cannot load a lock that is in no file.
    if (!locks.every(isReachable)) return here(controls).run(task, algorithm, input, others)
    const { module, name } = task
    const { interrupt, ...sent } = {
      ...controls,
      module,
      name,
      input,
      references: locks.map(referenceOf),
    }
    const ended = await threads.pool().run(sent, interrupt)
    const isLost = 'lockError' in ended && ended.lockError.kind !== 'closed'
    const keeper = locks.find(({ realCode }) => realCode?.hooks.largePackages !== undefined)
    // A kept package may have filled the memory, which is not the fault of the lock.
    if (isLost && keeper && (sent.keeping ?? 'fresh') !== 'fresh') throw sharedStateIn(keeper)
    return ended as TaskEnd<Answer>
  },
  close: () => threads.close(),
})

const newThreads = (count: number): Workers => {
  // Opened with the first task, because a short campaign may have none for it.
  let pool: GuardedPool<SentTask, unknown> | undefined
  return inThreads({
    // One more than there are threads, so that no thread waits for its next task.
    lanes: count + 1,
    pool: () => (pool ??= openPool({ ...ENTRY, workers: count })),
    close: async () => pool?.close(),
  })
}

/** Runs tasks in a thread that has loaded their lock already, and leaves it open. */
export const workerOf = (loaded: PlansPool): Workers =>
  // A second lane would begin a part that a short campaign does not need.
  inThreads({ lanes: 1, pool: () => loaded.withEntry(ENTRY), close: () => Promise.resolve() })

/** Workers for these locks. They use threads for speed, or because a lock may hang or take all memory. */
export const openWorkers = (algorithms: readonly AnyAlgorithm[], count: number): Workers => {
  const reachable = algorithms.filter(isReachable)
  const wantsThreads = count > 1 ? reachable.length > 0 : !reachable.every(isTrusted)
  return wantsThreads ? newThreads(count) : thisThread
}

export interface IsolateOption {
  /** Each simulated process of real code evaluates its large packages again, which is several times as slow. */
  readonly isolate?: boolean | undefined
}

/** `keptOrFresh` for a search by workers. */
export const searchKeptOrFresh = async <Result>(
  { isolate = false }: IsolateOption,
  search: (keeping: Keeping) => Promise<Result>,
): Promise<Result> => {
  try {
    return await search(isolate ? 'fresh' : 'sampled')
  } catch (error) {
    if (!(error instanceof SharedStateError)) throw error
    warn(error.message)
    return search('fresh')
  }
}
