/** Asks a question of `limit`: about a user's module in a thread that may be lost. */

import { SimulationError } from '#sim'
import type { PauseAnswer } from './pause-answer.ts'
import { isPathReference } from '../../engine/plan/reference.ts'
import type { LimitTask } from './limit-task.ts'
import { loadingError, openPool } from '../../user-code/threads/pool.ts'

/**
 * The answer. The caller has checked that the module may be loaded.
 *
 * @throws InputError for what cannot be loaded, and for options that do not fit the lock
 * @throws SimulationError if the lock's code fails, hangs or takes all memory
 */
export const askLimit = async (task: LimitTask): Promise<PauseAnswer> => {
  const { reference } = task
  if (!isPathReference(reference)) {
    return (await import('./limit-task.ts')).answerLimit(task)
  }
  const pool = openPool<LimitTask, PauseAnswer>({
    filename: new URL('./limit-task.js', import.meta.url),
    name: 'answerLimit',
    workers: 1,
  })
  try {
    const ended = await pool.run(task)
    if ('answer' in ended) return ended.answer
    const { lockError } = ended
    if (lockError.beat === undefined) throw loadingError(reference, lockError)
    throw new SimulationError(`${reference}: its code ${lockError.message}`)
  } finally {
    await pool.close()
  }
}
