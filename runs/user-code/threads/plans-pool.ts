/** A thread for single runs of a module that may hang, exit or use all memory. */

import type { PlansResult, PlansTask } from './plans-task.ts'
import { openPool } from './pool.ts'
import type { GuardedPool } from './pool.ts'
import type { Limits } from './watch.ts'

/** A pool with this thread. */
export type PlansPool = GuardedPool<PlansTask, PlansResult>

/** Opens the thread. It keeps the module from one task to the next. */
export const openPlansPool = (limits: Limits): PlansPool =>
  openPool({
    filename: new URL('./plans-task.js', import.meta.url),
    name: 'runPlans',
    workers: 1,
    ...limits,
  })
