/** Plans that were written by hand and apply to a lock: the scenarios, and published fault sequences of similar locks. */

import type { AnyAlgorithm } from '#algorithms'
import { referenceOf } from '../../engine/plan/loaded.ts'
import { scaledServiceOf } from '../../engine/plan/lock-setup.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { algorithmNamed } from '../../engine/plan/resolve.ts'
import { statedFor } from '../../engine/plan/service-options.ts'
import { settingsIn } from '../../engine/plan/workload-settings.ts'
import { leaseOf } from '../../engine/run/resolve-plan.ts'
import { planScenario, scenarios } from '../../plans/scenarios/index.ts'
import type { ClassOverrides } from '../../plans/scenarios/index.ts'
import { planSequence, sequences } from '../../plans/published/index.ts'
import { onStatedServers } from '../../plans/scenarios/stated-servers.ts'
import { scaledFault } from '../../explain/shrink/similar-plans.ts'
import { workloadOf } from '../../engine/workloads/index.ts'

/** Whether both run on the same servers. */
const isSimilar = (one: AnyAlgorithm, other: AnyAlgorithm): boolean =>
  workloadOf(one).kind === workloadOf(other).kind &&
  JSON.stringify(one.needs) === JSON.stringify(other.needs)

/** The plan of a sequence for another lock, with its times in proportion to the lease. */
const adapted = (plan: Plan, algorithm: AnyAlgorithm, overrides: ClassOverrides): Plan => {
  const { parameters = {}, fencing } = overrides
  const by =
    leaseOf(algorithm, parameters) / leaseOf(algorithmNamed(plan.algorithm), plan.parameters)
  const { workload, servers, ...rest } = plan
  return {
    ...rest,
    ...(servers === undefined || scaledServiceOf(algorithm) === undefined ? {} : { servers }),
    algorithm: referenceOf(algorithm),
    parameters,
    store: fencing === undefined ? {} : { fencing },
    workload: {
      ...workload,
      startMs: workload.startMs.map((ms) => ms * by),
      workMs: workload.workMs * by,
    },
    faults: plan.faults.map((fault) => scaledFault(fault, by)),
  }
}

/** All of them. Those of sequences can name nodes that the lock does not have. */
export const preparedPlans = (
  algorithm: AnyAlgorithm,
  overrides: ClassOverrides,
): readonly Plan[] => {
  const { settings } = workloadOf(algorithm, overrides)
  const stated = statedFor(algorithm, overrides.service)
  return [
    ...scenarios
      .map((scenario) => planScenario(scenario, algorithm, 0, overrides))
      .flatMap((plan) => ('skip' in plan ? [] : [plan])),
    // The times of a sequence fit only its own period, or clients that keep asking.
    ...sequences.flatMap((sequence) =>
      (settings ?? settingsIn(sequence.plan.workload)) === undefined &&
      isSimilar(algorithm, algorithmNamed(sequence.lock))
        ? [onStatedServers(adapted(planSequence(sequence, 0), algorithm, overrides), stated)]
        : [],
    ),
  ]
}
