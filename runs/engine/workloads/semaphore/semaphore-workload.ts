/** The workload of a semaphore: that of a lock, with more clients than permits. */

import { isLock } from '#algorithms'
import { withClientCopies } from '../../plan/client-copies.ts'
import type { Plan } from '../../plan/plan.ts'
import { runClient } from '../lock/lock-client.ts'
import { workloadOfLock } from '../lock/lock-workload.ts'
import { startLock } from '../lock/start-lock.ts'
import type { WorkloadDefinition } from '../workload.ts'
import { readWithPermits } from './permit-failures.ts'
import { watchPermits } from './permit-grants.ts'

/** Further clients without faults of their own, so that a fault hits only one of the holders. */
const withMoreClients = (plan: Plan, permits: number): Plan => ({
  ...plan,
  clients: Math.max(2, plan.clients) + permits - 1,
  eventsMax: permits * plan.eventsMax,
})

export const semaphoreWorkload: WorkloadDefinition = (lock, { due }) => {
  const { semaphore } = lock.realCode?.observed ?? {}
  if (semaphore === undefined || !isLock(lock)) return undefined
  const base = workloadOfLock(lock)
  return {
    ...base,
    refusal: due && 'a semaphore lets several clients do the same due work',
    clients: {
      ...base.clients,
      start(context) {
        const running = startLock(lock, context, runClient, watchPermits(semaphore))
        const { handling: _handling, prolonged: _prolonged, ...withoutProlonged } = running
        return semaphore.isPooled ? withoutProlonged : running
      },
    },
    plans: {
      ...base.plans,
      drawPlan(choice, setup, draw) {
        const plan = draw(setup)
        return plan.clients > 1 && choice.stream('plan-of-permits').pick(2) === 0
          ? withClientCopies(plan, lock)
          : withMoreClients(plan, semaphore.permits)
      },
      fitScenario: (plan) => withClientCopies(plan, lock),
    },
    search: {
      ...base.search,
      whyNoLimit:
        'is a semaphore, and limit needs a lock with one holder; `fuzz --faults pause` shows what pauses do to it',
    },
    failures: {
      readEnding: (run, guarantee, witness) => readWithPermits(run, semaphore, guarantee, witness),
    },
  }
}
