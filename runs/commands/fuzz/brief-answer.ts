/** Makes only the counterexamples that a brief report needs: it tells one or two stories, and has a line for each other limit. */

import { HARMFUL } from '../../engine/endings/hold-readers.ts'
import { decides } from '../../engine/run/outcome.ts'
import type { FailingRun } from '../../explain/diagnosis/failing-run.ts'
import { campaignAnswer } from './fuzz-outcome.ts'
import type { FuzzResult } from './fuzz-request.ts'
import type { FuzzState } from './fuzz-state.ts'
import type { ShrinkTask } from './schedule.ts'

/** A violation that gets no repair and cannot decide the exit code, however it is shrunk. The coverage still counts it. */
const isAside = ({ algorithm, request }: FuzzState, { ending, guarantee }: FailingRun): boolean =>
  ending === undefined &&
  !HARMFUL.includes(guarantee) &&
  !decides(algorithm, guarantee, request.guarantee)

/** Whether a brief report of this result shows only counterexamples that are shrunk to the end. */
const isEnough = (result: FuzzResult): boolean => {
  const [top] = result.found
  // Without a defect or a limit at the top, and after errors of the lock, a report may show them all.
  if (top?.repair === undefined || campaignAnswer(result).hasOwnTrouble) return false
  // The table of several locks shows the first one that decides.
  return top.isRough !== true && result.found.find((one) => one.decides)?.isRough !== true
}

/**
 * The tasks for a brief report, and then the rest if that is not enough. It has the defects, the limits and the exit code of the whole
 * result: what may get another name by shrinking is always shrunk to the end.
 */
export function* briefBatches(state: FuzzState, all: readonly ShrinkTask[]) {
  const needed = all.filter(({ failure }) => !isAside(state, failure))
  // The first one is the likely top of the report.
  yield needed.map((task, index) => ({ ...task, mayBeRough: index > 0 }))
  if (isEnough(state.result())) return
  yield all.filter(({ failure }) => {
    const made = state.findings.get(failure)
    return made === undefined || 'isRough' in made
  })
}
