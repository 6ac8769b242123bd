/** Aims a scenario at the request of an operation where trial runs show that it does harm. */

import type { AnyAlgorithm } from '#algorithms'
import type { Plan } from '../../engine/plan/plan.ts'
import { Runner } from '../../engine/runner/runner.ts'
import { tryTrial } from '../../engine/runner/trial.ts'
import { plansOfScenario } from './index.ts'
import type { planScenario } from './index.ts'

const failsInvariant = (algorithm: AnyAlgorithm, plan: Plan): boolean => {
  let isWrong = false
  tryTrial(new Runner(algorithm), plan, {
    fact(one) {
      if (one.kind === 'data-checked') isWrong = one.why !== undefined
    },
  })
  return isWrong
}

/** The first plan of a scenario in which the invariant fails, or else the first of all. A lock has only one, so it is not run. */
export const aimScenario: typeof planScenario = (scenario, algorithm, seed, overrides) => {
  const plans = plansOfScenario(scenario, algorithm, seed, overrides)
  if ('skip' in plans) return plans
  return plans.find((plan) => plans.length > 1 && failsInvariant(algorithm, plan)) ?? plans[0]
}
