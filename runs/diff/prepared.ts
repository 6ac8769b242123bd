/** Plans that were written by hand and apply to a lock: the scenarios, and published fault sequences of similar locks. */

import { isProtocol } from '#algorithms'
import type { AnyAlgorithm } from '#algorithms'
import type { ClassOverrides } from '../draw/draw.ts'
import { given } from '../plan/defaults.ts'
import { neededDue } from '../plan/due.ts'
import { referenceOf } from '../plan/loaded.ts'
import type { Plan } from '../plan/plan.ts'
import { algorithmNamed, leaseOf } from '../plan/resolve.ts'
import { statedFor } from '../plan/service-options.ts'
import { planScenario, scenarios } from '../scenarios/index.ts'
import { planSequence, sequences } from '../scenarios/published/index.ts'
import { onStatedServers } from '../scenarios/stated-servers.ts'
import { scaledFault } from '../shrink/nearby.ts'

/** Whether both run on the same servers. */
const isSimilar = (one: AnyAlgorithm, other: AnyAlgorithm): boolean =>
  isProtocol(one) === isProtocol(other) && JSON.stringify(one.needs) === JSON.stringify(other.needs)

/** The plan of a sequence for another lock, with its times in proportion to the lease. */
const adapted = (plan: Plan, algorithm: AnyAlgorithm, overrides: ClassOverrides): Plan => {
  const { parameters = {}, fencing } = overrides
  const by =
    leaseOf(algorithm, parameters) / leaseOf(algorithmNamed(plan.algorithm), plan.parameters)
  const { workload, servers, ...rest } = plan
  return {
    ...rest,
    ...(servers === undefined || algorithm.scales === undefined ? {} : { servers }),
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
  { parameters = {}, fencing, service, due }: ClassOverrides,
): readonly Plan[] => {
  const overrides = { parameters, ...given({ fencing, service, due }) }
  const stated = statedFor(algorithm, service)
  return [
    ...scenarios
      .map((scenario) => planScenario(scenario, algorithm, 0, overrides))
      .flatMap((plan) => ('skip' in plan ? [] : [plan])),
    // The times of a sequence fit only its own period, or clients that keep asking.
    ...sequences.flatMap((sequence) =>
      (due ?? neededDue(algorithm) ?? sequence.plan.workload?.due) === undefined &&
      isSimilar(algorithm, algorithmNamed(sequence.lock))
        ? [onStatedServers(adapted(planSequence(sequence, 0), algorithm, overrides), stated)]
        : [],
    ),
  ]
}
