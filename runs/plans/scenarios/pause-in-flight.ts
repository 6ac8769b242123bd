/** `pause-in-flight` and two variants: the client is paused while the servers' replies are in flight. */

import { isRealCode } from '#algorithms'
import type { ScenarioPlan } from '../../engine/plan/plan.ts'
import { withSlowWork } from './own-work.ts'
import { acquisitionOf, defineScenario } from './scenario.ts'
import type { LockSetup } from '../../engine/plan/lock-setup.ts'

// The requests are sent when the acquisition begins; no reply can arrive within half a ms.
const inFlight = (setup: LockSetup) => ({ ...acquisitionOf(setup), afterMs: 0.5 })

/** client-2 works when client-1 resumes. */
const withClients = (setup: LockSetup, plan: ScenarioPlan) => {
  const { leaseMs } = setup
  // Own work is slow in one round only, so client-2 starts later by the first round of client-1.
  const firstRoundMs = Math.min(
    Math.ceil(setup.algorithm.realCode?.observed.work?.ms ?? 0),
    leaseMs * 10,
  )
  return withSlowWork(setup, 'client-2', {
    clients: 2,
    ...(isRealCode(setup.algorithm) ? { rounds: 3 } : {}),
    workload: {
      startMs: [0, firstRoundMs + leaseMs * 1.1],
      workMs: leaseMs / 2,
      retryMs: leaseMs / 100,
    },
    ...plan,
  })
}

const needsServers = { skip: 'it has no servers' } as const

/** A client that measures the elapsed time detects this, which is antirez's main argument. */
export const pauseInFlight = defineScenario({
  name: 'pause-in-flight',
  summary: 'the client is paused between its requests and their replies, for longer than the lease',
  source: 'Kleppmann (2016), the six-step list; antirez, Is Redlock safe? (2016)',
  plan(setup) {
    if (setup.servers.length === 0) return needsServers
    return withClients(setup, {
      faults: [
        { kind: 'pause', node: 'client-1', at: inFlight(setup), forMs: setup.leaseMs * 1.5 },
      ],
    })
  },
})

/** The client's wall clock is set back during the pause, so the elapsed time looks short. */
export const clientClockBack = defineScenario({
  name: 'client-clock-back',
  summary: 'like pause-in-flight, and the client’s wall clock is set back during the pause',
  source: 'derived from pause-in-flight: the elapsed time is measured with a clock that can be set',
  plan(setup) {
    if (setup.servers.length === 0) return needsServers
    const { leaseMs } = setup
    return withClients(setup, {
      faults: [
        { kind: 'pause', node: 'client-1', at: inFlight(setup), forMs: leaseMs * 1.5 },
        {
          kind: 'clock',
          node: 'client-1',
          at: { ...acquisitionOf(setup), afterMs: leaseMs / 2 },
          jumpMs: leaseMs * -0.6,
        },
      ],
    })
  },
})

/** The machine is suspended, so even its monotonic clock does not show the elapsed time. */
export const vmSuspend = defineScenario({
  name: 'vm-suspend',
  summary: 'like pause-in-flight, but the machine is suspended and its monotonic clock stops',
  source: 'clock_gettime(2): CLOCK_MONOTONIC does not count time that the system is suspended',
  plan(setup) {
    if (setup.servers.length === 0) return needsServers
    return withClients(setup, {
      // A monotonic clock repairs client-clock-back, but not this.
      ...('clock' in setup.algorithm.parameters ? { parameters: { clock: 'monotonic' } } : {}),
      faults: [
        { kind: 'suspend', node: 'client-1', at: inFlight(setup), forMs: setup.leaseMs * 1.5 },
      ],
    })
  },
})
