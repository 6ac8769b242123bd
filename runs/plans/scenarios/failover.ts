/** `failover`: the leader crashes before it has replicated the grant, and a replica is promoted. */

import { hasOwnReplicas } from '../../engine/plan/awaited-replicas.ts'
import type { ScenarioPlan, Skip } from '../../engine/plan/plan.ts'
import { troubledJobs } from './job-scenarios.ts'
import { withSlowWork } from './own-work.ts'
import { defineScenario, ensembleOf, isQuorum, nodesOf } from './scenario.ts'
import type { LockSetup } from '../../engine/plan/lock-setup.ts'
import { scaledServiceOf } from '../../engine/plan/lock-setup.ts'
import { whyNoFailover } from './stated-servers.ts'

const replicated = (setup: LockSetup, service: string, nodeName: string): ScenarioPlan | Skip => {
  const { leaseMs } = setup
  return withSlowWork(setup, 'client-1', {
    clients: 2,
    ...(hasOwnReplicas(setup.algorithm) ? {} : { servers: 2 }),
    workload: { startMs: [0, leaseMs * 0.51], workMs: leaseMs * 0.99, retryMs: leaseMs / 100 },
    services: { [service]: { replication: 'asynchronous' } },
    faults: [
      // The replication link is down for a moment, so the replica lags.
      {
        kind: 'partition',
        groups: [[`${nodeName}-1`], [`${nodeName}-2`]],
        at: 0,
        forMs: leaseMs / 10,
      },
      {
        kind: 'crash',
        node: `${nodeName}-1`,
        at: { node: 'client-1', event: 'granted' },
        silent: true,
      },
      { kind: 'failover', to: `${nodeName}-2`, at: leaseMs / 2 },
    ],
  })
}

/** The race for which Redlock was invented. It does not affect locks on a consensus service. */
export const failover = defineScenario({
  name: 'failover',
  summary:
    'the leader crashes right after a grant; if it replicates asynchronously, a replica without the grant is promoted',
  source:
    'redis.io, Distributed Locks with Redis, "Why failover-based implementations are not enough"',
  ruledOut: whyNoFailover,
  jobPlans: troubledJobs(
    ['failover'],
    'only a single Redis fails over, and only if neither setup nor invariant use it',
  ),
  plan(setup) {
    const { leaseMs } = setup
    const ensemble = ensembleOf(setup)
    if (ensemble !== undefined) {
      return {
        clients: 2,
        workload: { startMs: [0, leaseMs * 0.1], workMs: leaseMs / 2, retryMs: leaseMs / 100 },
        faults: [
          {
            kind: 'crash',
            node: ensemble.leader,
            at: { node: 'client-1', event: 'granted' },
            forMs: leaseMs / 2,
          },
        ],
      }
    }
    if (isQuorum(setup)) return { skip: 'its servers are independent masters without replicas' }
    const scaled = scaledServiceOf(setup.algorithm)
    if (setup.servers.length > 0 && scaled === undefined) {
      return { skip: 'it runs on a fixed number of servers, none of them a replica' }
    }
    // A lock in the database may use Redis as a cache.
    if (scaled === 'sql') return replicated(setup, 'sql', 'database')
    if (nodesOf(setup, 'redis').length > 0) return replicated(setup, 'redis', 'redis')
    if (nodesOf(setup, 'sql').length > 0) return replicated(setup, 'sql', 'database')
    return {
      skip: setup.servers.length === 0 ? 'it has no servers' : 'its servers have no replicas',
    }
  },
})
