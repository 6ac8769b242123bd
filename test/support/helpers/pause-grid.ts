/** Checks a result of `limit` with plans that are built without its search. */

import { lockCheckers } from '#checkers'
import type { Plan } from '../../../runs/engine/plan/plan.ts'
import { run } from '../../../runs/engine/runner/runner.ts'

const checkers = lockCheckers.filter(({ guarantee }) => guarantee === 'exclusion/effect')

/** A pause of client-1, and when the clients begin. */
export interface GridPoint {
  readonly step: number
  readonly forMs: number
  readonly startMs: number[]
  readonly workMs?: number
}

/** Whether a plan violates `exclusion/effect` with this pause in place of its own. */
export const breaksAt = (plan: Plan, { step, forMs, ...workload }: GridPoint): boolean => {
  const faults = [
    { kind: 'pause' as const, node: 'client-1', at: { node: 'client-1', step }, forMs },
  ]
  const changed = { ...plan, workload: { ...plan.workload, ...workload }, faults }
  return run(changed, { checkers }).verdicts[0]?.verdict === 'violated'
}

/** The step before which the pause of a plan begins, if it has one. */
export const pausedStep = ({ faults: [pause] }: Plan): number | undefined =>
  typeof pause?.at === 'object' && 'step' in pause.at ? pause.at.step : undefined

/** The number of steps that client-1 takes alone and without a pause. */
export const stepsIn = (plan: Plan): number => {
  let steps = 0
  run({ ...plan, clients: 1, faults: [] }, { checkers: [], step: () => steps++ })
  return steps
}

/** The whole numbers from `from` to `to`. */
export const range = (from: number, to: number): readonly number[] =>
  Array.from({ length: to - from + 1 }, (_, index) => from + index)
