/** Trial runs, with which locksim finds out what a lock does. */

import type { AnyAlgorithm } from '#algorithms'
import { SimulationError } from '#sim'
import { referenceOf } from '../plan/loaded.ts'
import { parsePlan, PLAN_FORMAT } from '../plan/plan.ts'
import type { Plan, PlanInput } from '../plan/plan.ts'
import { run } from '../run/run-plan.ts'
import type { RunOptions } from '../run/run-plan.ts'

/** The plan with these fields. */
export const trialPlan = (algorithm: AnyAlgorithm, fields: Partial<PlanInput>): Plan =>
  parsePlan({ format: PLAN_FORMAT, algorithm: referenceOf(algorithm), ...fields })

/** Runs a plan with these fields, without checkers unless the options name some. */
export const runTrial = (
  algorithm: AnyAlgorithm,
  fields: Partial<PlanInput>,
  options: RunOptions,
) => run(trialPlan(algorithm, fields), { algorithm, checkers: [], ...options })

/** The same, ignoring errors of the lock: the first run that the user starts reports them. */
export const tryTrial = (...trial: Parameters<typeof runTrial>): void => {
  try {
    runTrial(...trial)
  } catch (error) {
    if (!(error instanceof SimulationError)) throw error
  }
}
