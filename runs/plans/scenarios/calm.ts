/** `calm` and `slow-holder`: no faults. */

import { withOperationLimits } from '../../engine/workloads/operation/operation-times.ts'
import { withSlowWork } from './own-work.ts'
import { defineScenario } from './scenario.ts'

/** Three clients take turns without faults. A lock that violates a guarantee here is broken. */
export const calm = defineScenario({
  name: 'calm',
  summary: 'three clients take the lock three times each, without faults',
  source: 'the negative control',
  jobPlans: (operation) => [
    withOperationLimits(operation, { clients: operation.clients ?? 3, rounds: 3 }),
  ],
  plan: () => ({
    clients: 3,
    rounds: 3,
    workload: { workMs: 1_000, thinkMs: 100, retryMs: 100 },
  }),
})

/** No faults, but the work takes longer than the lease, or longer than other clients wait. */
export const slowHolder = defineScenario({
  name: 'slow-holder',
  summary: 'no faults, but the holder works for longer than its lease',
  source: 'the basic limit of a lease without renewal',
  plan(setup) {
    const { leaseMs } = setup
    return withSlowWork(setup, 'client-1', {
      clients: 2,
      workload: { startMs: [0, leaseMs / 100], workMs: leaseMs * 1.2, retryMs: leaseMs / 100 },
    })
  },
})
