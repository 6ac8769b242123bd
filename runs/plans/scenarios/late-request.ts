/** `late-request`: a request to take the lock arrives long after the lock was released. */

import { workloadOf } from '../../engine/workloads/index.ts'
import { acquisitionOf, defineScenario, isQuorum, nodesOf } from './scenario.ts'

/** Safe, but it leaves an orphaned lock until the lease expires. */
export const lateRequest = defineScenario({
  name: 'late-request',
  summary:
    'a request to take the lock is delayed and arrives after the client has released the lock',
  source: 'Kleppmann (2016): network delay; here the request is late, not the reply',
  plan(setup) {
    const { servers, leaseMs } = setup
    if (nodesOf(setup, 'zookeeper').length > 0) {
      return {
        skip: 'its requests arrive in the order of their session, so none can arrive after its end',
      }
    }
    const { whyNoRequest: skip } = workloadOf(setup.algorithm).plans
    if (skip !== undefined) return { skip }
    if (servers.length === 0) return { skip: 'it has no servers' }
    return {
      clients: 2,
      rounds: 8,
      workload: { startMs: [0, leaseMs / 100], workMs: leaseMs / 20, retryMs: leaseMs / 100 },
      faults: [
        {
          kind: 'message',
          action: 'delay',
          from: 'client-1',
          to: servers[isQuorum(setup) ? servers.length - 2 : 0] as string,
          at: acquisitionOf(setup),
          nth: 1,
          byMs: leaseMs / 2,
        },
      ],
    }
  },
})
