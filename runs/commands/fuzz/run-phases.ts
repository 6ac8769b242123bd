/** Runs the phases of a campaign: by workers, or synchronously in this thread. */

import type { Keeping } from '../../engine/runner/kept-packages.ts'
import type { FuzzResult } from './fuzz-request.ts'
import type { StatusBoard } from './fuzz-status.ts'
import type { Phase, PhaseContext } from './phases.ts'
import { inOrder } from './schedule.ts'
import type { Workers } from './workers.ts'
import { workHere } from './workers.ts'

interface Resources {
  readonly workers: Workers
  /** Those that are ready at once, for small batches. */
  readonly nearby: Workers
  readonly board: StatusBoard
}

const runPhase = async (phase: Phase, context: PhaseContext, resources: Resources) => {
  const { state, limits } = context
  const { board } = resources
  const deadline = phase.deadline(limits)
  const interrupt = phase.outlastsInterrupt === true ? undefined : state.request.signal
  for (const { tasks, isSmall } of phase.batches(context)) {
    const workers = isSmall ? resources.nearby : resources.workers
    const send = (task: unknown) => {
      const progress = board.begin(phase.name, task)
      return phase.send(workers.within({ deadline, interrupt, progress }), state.algorithm, task)
    }
    await inOrder(tasks, send, {
      lanes: workers.lanes,
      isOver: () => state.isAbandoned || phase.isOver?.(state) === true,
      taken(result, task) {
        board.end(task)
        phase.take(context, result, task)
      },
    })
  }
}

export const runPhases = async (
  phases: readonly Phase[],
  context: PhaseContext,
  resources: Resources,
): Promise<FuzzResult> => {
  let begun: Promise<unknown> | undefined
  for (const phase of phases) {
    begun = Promise.all([begun, runPhase(phase, context, resources)])
    if (resources.workers.lanes === 1 || phase.mayOverlap?.(context.state) !== true) await begun
  }
  return context.state.result()
}

export const runPhasesHere = (
  phases: readonly Phase[],
  context: PhaseContext,
  keeping: Keeping = 'fresh',
): FuzzResult => {
  const { state, limits } = context
  for (const phase of phases) {
    const deadline = phase.deadline(limits)
    for (const { tasks } of phase.batches(context)) {
      for (const task of tasks) {
        if (phase.isOver?.(state) === true) break
        const result = workHere(phase, [state.algorithm], task, { deadline, keeping })
        phase.take(context, result, task)
      }
    }
  }
  return state.result()
}
