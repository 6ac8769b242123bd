/** Weaker work per round: the same in all rounds, a round less, or a rounder time. */

import { DEFAULTS, omitted } from '../../engine/plan/defaults.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { replaced, without } from './reduction.ts'
import type { Reduction } from './reduction.ts'
import { simplerNumbers } from './simpler-numbers.ts'

const withRoundsWork = (
  plan: Plan,
  roundsWorkMs: number[],
  workMs = plan.workload.workMs,
): Plan => ({
  ...plan,
  workload: {
    ...omitted(plan.workload, 'roundsWorkMs'),
    workMs,
    ...(roundsWorkMs.length === 0 ? {} : { roundsWorkMs }),
  },
})

/** Plans with a plain `workMs` come first. */
export const evenerWork: Reduction = function* (plan) {
  const { rounds, workload } = plan
  const { workMs, roundsWorkMs } = workload
  if (roundsWorkMs === undefined) return
  for (const ms of new Set([workMs, ...roundsWorkMs.slice(0, rounds)])) {
    yield withRoundsWork(plan, [], ms)
  }
  yield withRoundsWork(plan, roundsWorkMs.slice(0, Math.min(rounds, roundsWorkMs.length - 1)))
  for (const [index, ms] of roundsWorkMs.slice(0, rounds).entries()) {
    if (rounds > 1) {
      yield { ...withRoundsWork(plan, without(roundsWorkMs, index)), rounds: rounds - 1 }
    }
    for (const simpler of simplerNumbers(ms, { simplest: DEFAULTS.workload.workMs })) {
      // Longer work could outlast the lease, and then no fault would be needed.
      if (simpler > Math.max(ms, DEFAULTS.workload.workMs)) continue
      yield withRoundsWork(plan, replaced(roundsWorkMs, index, simpler))
    }
  }
}
