/** The check of a lock for the cache. Only the thread that has made the runs knows which files they have read. */

import { isRealCode } from '#algorithms'
import { inputsOf } from '../../user-code/load/lock-inputs.ts'
import type { LockInputs } from '../../user-code/load/lock-inputs.ts'
import { whileWatching } from '../../user-code/traps/traps.ts'
import type { Job } from '../fuzz/workers.ts'
import { checkJob } from './check-lock.ts'
import type { LockCheck, LockTask } from './lock-task.ts'

export const inputsJob: Job<
  { readonly task: LockTask; readonly files: readonly string[] },
  { readonly check: LockCheck; readonly inputs: LockInputs | undefined }
> = {
  module: import.meta.url,
  name: 'inputsJob',
  work(algorithm, { task, files }) {
    const work = (): LockCheck => checkJob.work(algorithm, task, [])
    // Real code cannot reach the machine.
    const check = isRealCode(algorithm) ? work() : whileWatching(work)
    return { check, inputs: inputsOf(algorithm, files) }
  },
}
