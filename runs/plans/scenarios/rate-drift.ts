/** `rate-drift`: the servers' clocks run 2 % fast, which is more than the lock allows for. */

import { withSlowWork } from './own-work.ts'
import { bareMajority, defineScenario, firstMajority } from './scenario.ts'

const FAST_PPM = 20_000

/** The keys expire at 1 + 10,000/1.02 = 9,805 ms; the client's validity time, with an allowance of 1 % + 2 ms, ends at 9,898 ms. */
export const rateDrift = defineScenario({
  name: 'rate-drift',
  summary: 'the clocks of a majority of servers run 2 % fast',
  source: 'redis.io and antirez (2016): Redlock’s allowance for clock drift',
  plan(setup) {
    const { leaseMs, servers } = setup
    if (servers.length === 0) return { skip: 'it has no servers' }
    const fast = firstMajority(setup)
    return withSlowWork(setup, 'client-1', {
      clients: 2,
      workload: { startMs: [0, leaseMs * 0.982], workMs: leaseMs * 0.99, retryMs: leaseMs / 1_000 },
      clocks: Object.fromEntries(fast.map((node) => [node, { driftPpm: FAST_PPM }])),
      faults: bareMajority(setup),
    })
  },
})
