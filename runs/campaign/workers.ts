/** Workers run jobs: in this thread, or in threads that may crash. Jobs are plain data, so other machines could run them too. */

import { setImmediate } from 'node:timers/promises'
import type { AnyAlgorithm } from '#algorithms'
import { isReachable, isTrusted, referenceOf } from '../plan/loaded.ts'
import { lockOf } from '../sandbox/threads/load-in-thread.ts'
import { canGuard, openPool } from '../sandbox/threads/pool.ts'
import type { TaskEnd, GuardedPool } from '../sandbox/threads/pool.ts'

/** Work on one lock, or on several versions of it. Input and result are plain data. */
export interface Job<Input, Answer> {
  /** The URL of the module that exports this job, and the name of the export. */
  readonly module: string
  readonly name: string
  readonly work: (algorithm: AnyAlgorithm, input: Input, others: readonly AnyAlgorithm[]) => Answer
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
  /** Ends running jobs with an error of the kind `closed`. */
  close(): Promise<void>
}

/** Runs each job in this thread. */
export const thisThread: Workers = {
  lanes: 1,
  async run({ work }, algorithm, input, others = []) {
    const answer = work(algorithm, input, others)
    // Lets the event loop run, so that signals can arrive.
    await setImmediate()
    return { answer }
  },
  close: () => Promise.resolve(),
}

/** A job as it is sent to a thread. */
interface SentJob {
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
}: SentJob): Promise<unknown> => {
  // Loaded before the lock, because loading a lock sets traps that later modules would store in variables.
  const jobs = (await import(module)) as Readonly<Record<string, Job<unknown, unknown>>>
  const locks: AnyAlgorithm[] = []
  for (const reference of references) locks.push((await lockOf(reference)).lock)
  const [lock, ...others] = locks
  return lock && jobs[name]?.work(lock, input, others)
}

const threads = (count: number): Workers => {
  // Opened with the first job, because a short campaign may have none for it.
  let pool: GuardedPool<SentJob, unknown> | undefined
  return {
    // One more than there are threads, so that no thread waits for its next job.
    lanes: count + 1,
    run<Input, Answer>(
      job: Job<Input, Answer>,
      algorithm: AnyAlgorithm,
      input: Input,
      others: readonly AnyAlgorithm[] = [],
    ) {
      const locks = [algorithm, ...others]
      // Other threads cannot load a lock that is in no file.
      if (!locks.every(isReachable)) return thisThread.run(job, algorithm, input, others)
      const { module, name } = job
      const sent = { module, name, references: locks.map(referenceOf), input }
      pool ??= openPool({
        filename: new URL(import.meta.url),
        name: 'runSentJob',
        workers: count,
      })
      return pool.run(sent) as Promise<TaskEnd<Answer>>
    },
    close: async () => pool?.close(),
  }
}

/** Workers for these locks. They use threads for speed, or because a lock may hang or take all memory. */
export const openWorkers = (algorithms: readonly AnyAlgorithm[], count: number): Workers => {
  const reachable = algorithms.filter(isReachable)
  const wantsThreads = count > 1 ? reachable.length > 0 : !reachable.every(isTrusted)
  return canGuard && wantsThreads ? threads(count) : thisThread
}
