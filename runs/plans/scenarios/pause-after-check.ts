/** `pause-after-check`: the client is paused between its last check of the clock and the first use of the lock. */

import { withSlowWork } from './own-work.ts'
import { defineScenario } from './scenario.ts'

/** Checking the clock does not help: the pause comes after the check. */
export const pauseAfterCheck = defineScenario({
  name: 'pause-after-check',
  summary: 'the client is paused right after it has checked that its lease is valid',
  source: 'Kleppmann and antirez (2016) agree on this window: every lock that expires has it',
  plan(setup) {
    const { leaseMs } = setup
    return withSlowWork(setup, 'client-2', {
      clients: 2,
      workload: { startMs: [0, leaseMs * 1.1], workMs: leaseMs / 2, retryMs: leaseMs / 100 },
      faults: [
        {
          kind: 'pause',
          node: 'client-1',
          at: { node: 'client-1', event: 'granted' },
          forMs: leaseMs * 1.5,
        },
      ],
    })
  },
})
