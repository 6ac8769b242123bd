/** An operation whose jobs run in another order. */

import type { CallExport, JobResult, Operation } from '#algorithms'

/** With `[2, 1]`, the job that begins first is job 2. */
export const renumbered = (operation: Operation, order: readonly number[]): Operation => ({
  ...operation,
  *load(me) {
    const call = yield* operation.load(me)
    const renumbering: CallExport = (name, given) => {
      if (name === 'setup') return call(name)
      if (name === 'job') return call(name, order[(given as number) - 1])
      return call(
        name,
        (given as readonly JobResult[]).map((job) => ({ ...job, n: order[job.n - 1] })),
      )
    }
    return renumbering
  },
})
