/** The start times of clients, when clients are removed or exchanged. */

import type { Plan } from '../plan/plan.ts'
import { startOf } from '../plan/work.ts'

/** The start times without the repetition at the end, which a plan need not contain. */
const trimmedStarts = (starts: readonly number[]): number[] => {
  let length = starts.length
  while (length > 1 && starts[length - 1] === starts[length - 2]) length--
  return starts.slice(0, length)
}

/** The start time of each client of a plan. */
export const startsOf = ({ clients, workload }: Plan): number[] =>
  Array.from({ length: clients }, (_, index) => startOf(workload.startMs, index))

/** The plan with these start times. */
export const withStarts = (plan: Plan, starts: readonly number[]): Plan => ({
  ...plan,
  workload: { ...plan.workload, startMs: trimmedStarts(starts) },
})
