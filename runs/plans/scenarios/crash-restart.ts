/** `crash-restart`: a server of a bare majority crashes before the lock is on its disk, and restarts. */

import { troubledJobs } from './job-scenarios.ts'
import { withSlowWork } from './own-work.ts'
import { bareMajority, defineScenario, pivot } from './scenario.ts'

/** Repaired by fsync=always, or by delaying the restart for one TTL. */
export const crashRestart = defineScenario({
  name: 'crash-restart',
  summary: 'a server that has granted the lock crashes, loses what was not on disk, and restarts',
  source: 'redis.io, Distributed Locks with Redis, "Performance, crash recovery and fsync"',
  jobPlans: troubledJobs(
    ['restart', 'empty-restart'],
    'no server can restart and keep the data of the invariant',
  ),
  plan(setup) {
    const { leaseMs, servers } = setup
    if (servers.length === 0) return { skip: 'it has no servers' }
    return withSlowWork(setup, 'client-1', {
      clients: 2,
      workload: { startMs: [0, leaseMs * 0.13], workMs: leaseMs / 2, retryMs: leaseMs / 100 },
      faults: [
        ...bareMajority(setup),
        { kind: 'crash', node: pivot(setup), at: leaseMs / 10, forMs: leaseMs / 50 },
      ],
    })
  },
})
