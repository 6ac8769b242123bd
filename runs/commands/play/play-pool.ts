/** A thread that answers the requests of the playground. */

import type { PlayAnswer, PlayTask } from './play-task.ts'
import { openPool } from '../../user-code/threads/pool.ts'
import type { GuardedPool } from '../../user-code/threads/pool.ts'
import type { Limits } from '../../user-code/threads/watch.ts'

export type PlayThread = Pick<GuardedPool<PlayTask, PlayAnswer>, 'run' | 'close'>

/** Opens the thread. It keeps the user's modules from one request to the next. */
export const openPlayThread = (limits: Limits = {}): PlayThread =>
  openPool({
    filename: new URL('./play-task.js', import.meta.url),
    name: 'answerPlay',
    workers: 1,
    ...limits,
  })
