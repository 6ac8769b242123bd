/** `late-reply`: the replies that grant the lock arrive after its lease is over. */

import type { ScenarioPlan } from '../../engine/plan/plan.ts'
import { workloadOf } from '../../engine/workloads/index.ts'
import { withSlowWork } from './own-work.ts'
import { acquisitionOf, defineScenario, firstMajority, isQuorum, pivot } from './scenario.ts'

/** A client with a timeout does not wait for them. Without one, it must measure how long it waited. */
export const lateReply = defineScenario({
  name: 'late-reply',
  summary: 'the network delays the replies that grant the lock for longer than the lease',
  source: 'Kleppmann (2016): network delay; antirez, Is Redlock safe? (2016)',
  plan(setup) {
    const { servers, leaseMs } = setup
    if (servers.length === 0) return { skip: 'it has no servers' }
    const { whyNoRequest: skip } = workloadOf(setup.algorithm).plans
    if (skip !== undefined) return { skip }
    const late = isQuorum(setup) ? firstMajority(setup) : [pivot(setup)]
    const plan: ScenarioPlan = {
      clients: 2,
      rounds: 5,
      // The other client has the lock most of the time.
      workload: {
        startMs: [0, leaseMs / 2],
        workMs: leaseMs / 5,
        thinkMs: leaseMs / 100,
        retryMs: leaseMs / 100,
      },
      faults: late.map((from) => ({
        kind: 'message' as const,
        action: 'delay' as const,
        from,
        to: 'client-1',
        at: acquisitionOf(setup),
        nth: 1,
        byMs: leaseMs * 1.2,
      })),
    }
    // Own work is slow in one round only, which must last until the late replies arrive.
    return withSlowWork(setup, 'client-2', plan, leaseMs / 2)
  },
})
