/** Workers run jobs: in this thread, or in threads that may crash. Jobs are plain data, so other machines could run them too. */

import { warn } from '../../engine/plan/warn.ts'
import { setImmediate } from 'node:timers/promises'
import type { AnyAlgorithm } from '#algorithms'
import { isReachable, isTrusted, referenceOf } from '../../engine/plan/loaded.ts'
import { withProgress } from '../../engine/runner/task-progress.ts'
import type { JobProgress } from '../../engine/runner/task-progress.ts'
import { SharedStateError, sharedStateIn, withPackages } from '../../engine/runner/kept-packages.ts'
import type { Keeping } from '../../engine/runner/kept-packages.ts'
import { lockOf } from '../../user-code/threads/load-in-thread.ts'
import { openPool } from '../../user-code/threads/pool.ts'
import type { TaskEnd, GuardedPool, TaskEntry } from '../../user-code/threads/pool.ts'
import type { PlansPool } from '../../user-code/threads/plans-pool.ts'
import { until } from './deadline.ts'
import type { Deadline } from './deadline.ts'

/** Work on one lock, or on several versions of it. Input and result are plain data. */
export interface Job<Input, Answer> {
  /** The URL of the module that exports this job, and the name of the export. */
  readonly module: string
  readonly name: string
  readonly work: (algorithm: AnyAlgorithm, input: Input, others: readonly AnyAlgorithm[]) => Answer
}

/** What ends jobs early, and where they report their progress. */
interface JobControls {
  /** From then on, their searches end with what they have found. */
  readonly deadline?: Deadline
  /** Once it is aborted, a job that hangs soon ends with a lock error of the kind `closed`. */
  readonly interrupt?: AbortSignal | undefined
  readonly progress?: JobProgress
  /** Unless it is `fresh`, the default, jobs may throw a `SharedStateError`. */
  readonly keeping?: Keeping
}

/** Runs jobs, one after the other or several at once. */
export interface Workers {
  /** The number of jobs that should run at a time. */
  readonly lanes: number
  run<Input, Answer>(
    job: Job<Input, Answer>,
    algorithm: AnyAlgorithm,
    input: Input,
    others?: readonly AnyAlgorithm[],
  ): Promise<TaskEnd<Answer>>
  /** The same workers, with these further controls for their jobs. */
  within(controls: JobControls): Workers
  /** Ends running jobs with an error of the kind `closed`. */
  close(): Promise<void>
}

type SentControls = Omit<JobControls, 'interrupt'>

const controlled = <Answer>(
  { deadline, progress, keeping = 'fresh' }: SentControls,
  work: () => Answer,
): Answer => until(deadline, () => withProgress(progress, () => withPackages(keeping, work)))

const here = (controls: JobControls): Workers => ({
  lanes: 1,
  within: (more) => here({ ...controls, ...more }),
  async run({ work }, algorithm, input, others = []) {
    const answer = controlled(controls, () => work(algorithm, input, others))
    // Lets the event loop run, so that signals can arrive.
    await setImmediate()
    return { answer }
  },
  close: () => Promise.resolve(),
})

/** Runs each job in this thread. */
export const thisThread: Workers = here({})

/** A job as it is sent to a thread. */
interface SentJob extends SentControls {
  readonly module: string
  readonly name: string
  /** The lock, and the others. */
  readonly references: readonly string[]
  readonly input: unknown
}

/** Runs a job in a thread, which loads the locks again. */
export const runSentJob = async ({
  module,
  name,
  references,
  input,
  ...controls
}: SentJob): Promise<unknown> => {
  const jobs = (await import(module)) as Readonly<Record<string, Job<unknown, unknown>>>
  const locks: AnyAlgorithm[] = []
  for (const reference of references) locks.push((await lockOf(reference)).lock)
  const [lock, ...others] = locks
  return lock && controlled(controls, () => jobs[name]?.work(lock, input, others))
}

const ENTRY: TaskEntry = { filename: new URL(import.meta.url), name: 'runSentJob' }

/** The threads behind workers. */
interface JobThreads {
  readonly lanes: number
  pool(): GuardedPool<SentJob, unknown>
  close(): Promise<void>
}

const inThreads = (threads: JobThreads, controls: JobControls = {}): Workers => ({
  lanes: threads.lanes,
  within: (more) => inThreads(threads, { ...controls, ...more }),
  async run<Input, Answer>(
    job: Job<Input, Answer>,
    algorithm: AnyAlgorithm,
    input: Input,
    others: readonly AnyAlgorithm[] = [],
  ) {
    const locks = [algorithm, ...others]
    // Other threads cannot load a lock that is in no file.
    if (!locks.every(isReachable)) return here(controls).run(job, algorithm, input, others)
    const { module, name } = job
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
  // Opened with the first job, because a short campaign may have none for it.
  let pool: GuardedPool<SentJob, unknown> | undefined
  return inThreads({
    // One more than there are threads, so that no thread waits for its next job.
    lanes: count + 1,
    pool: () => (pool ??= openPool({ ...ENTRY, workers: count })),
    close: async () => pool?.close(),
  })
}

/** Runs jobs in a thread that has loaded their lock already, and leaves it open. */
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
