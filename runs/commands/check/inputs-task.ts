/** The check of a lock for the cache. Only the thread that has made the runs knows which files they have read. */

import { isRealCode } from '#algorithms'
import { inputsOf } from '../../user-code/load/lock-inputs.ts'
import type { LockInputs } from '../../user-code/load/lock-inputs.ts'
import { whileWatching } from '../../user-code/traps/traps.ts'
import type { WorkerTask } from '../fuzz/workers.ts'
import { checkTask } from './check-lock.ts'
import type { LockCheck, LockTask } from './lock-task.ts'

export const inputsTask: WorkerTask<
  { readonly task: LockTask; readonly files: readonly string[] },
  { readonly check: LockCheck; readonly inputs: LockInputs | undefined }
> = {
  module: import.meta.url,
  name: 'inputsTask',
  work(runner, { task, files }) {
    const { algorithm } = runner
    const work = (): LockCheck => checkTask.work(runner, task, [])
    // Real code cannot reach the machine.
    const check = isRealCode(algorithm) ? work() : whileWatching(work)
    return { check, inputs: inputsOf(algorithm, files) }
  },
}
