/** Trial runs, with which locksim finds out what a lock does. */

import type { AnyAlgorithm } from '#algorithms'
import { SimulationError } from '#sim'
import { referenceOf } from '../plan/loaded.ts'
import { parsePlan, PLAN_FORMAT } from '../plan/plan.ts'
import type { Plan, PlanInput } from '../plan/plan.ts'
import type { DetailOptions } from './details.ts'
import type { Runner } from './runner.ts'

/** Systematic runs have no jitter, so that a fault can be aimed at a request by its time. */
export const STEADY_NETWORK = { latencyMs: { minMs: 1, maxMs: 1 } } as const

/** The plan with these fields. */
export const trialPlan = (algorithm: AnyAlgorithm, fields: Partial<PlanInput>): Plan =>
  parsePlan({ format: PLAN_FORMAT, algorithm: referenceOf(algorithm), ...fields })

/** Runs a plan with these fields, without checkers unless the options name some. */
export const runTrial = (runner: Runner, fields: Partial<PlanInput>, options: DetailOptions) =>
  runner.run(trialPlan(runner.algorithm, fields), 'result', { checkers: [], ...options })

/** The same, ignoring errors of the lock: the first run that the user starts reports them. */
export const tryTrial = (...trial: Parameters<typeof runTrial>): void => {
  try {
    runTrial(...trial)
  } catch (error) {
    if (!(error instanceof SimulationError)) throw error
  }
}
