/** A task for a guarded thread: loads a lock and answers a question of `limit`, so that real code is loaded only once. */

import { isOperation } from '#algorithms'
import { parametersFor } from '../../plans/random/request.ts'
import { answerJobPause } from './answer-job-pause.ts'
import { answerPause } from './answer-pause.ts'
import type { PauseQuestion } from './answer-pause.ts'
import type { PauseAnswer } from './pause-answer.ts'
import type { RunRequest } from '../../engine/plan/repeat.ts'
import { checkStated } from '../../engine/plan/service-options.ts'
import { beginRun } from '../../engine/run/heartbeat.ts'
import { keptOrFresh } from '../../engine/runner/kept-packages.ts'
import { Runner } from '../../engine/runner/runner.ts'
import { lockOf } from '../../user-code/threads/load-in-thread.ts'

/** The question, with the parameters as the user wrote them. */
export interface LimitTask
  extends Omit<PauseQuestion, 'parameters'>, Pick<RunRequest, 'ttlMs' | 'settings'> {
  /** Name or path of the lock. */
  readonly reference: string
}

export const answerLimit = async (task: LimitTask): Promise<PauseAnswer> => {
  const { lock } = await lockOf(task.reference)
  checkStated('--service', [lock], task.service)
  beginRun(0)
  return keptOrFresh((keeping) => {
    const runner = new Runner(lock, { keeping })
    return isOperation(lock)
      ? answerJobPause(runner, task)
      : answerPause(runner, { ...task, parameters: parametersFor(lock, task) })
  })
}
