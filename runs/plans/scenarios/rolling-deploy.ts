/** `rolling-deploy`: all processes are replaced, one after the other, while they work. */

import { withSlowWork } from './own-work.ts'
import { defineScenario } from './scenario.ts'

const CLIENTS = ['client-1', 'client-2', 'client-3'] as const

/**
 * The first process gets SIGTERM early in its work, and each other one soon after the previous one was replaced. The grace period is long
 * enough for the work, and the work outlasts the lease if the lock renews it.
 */
export const rollingDeploy = defineScenario({
  name: 'rolling-deploy',
  summary: 'three processes get SIGTERM and are replaced, one after the other, while they work',
  source: 'Kubernetes documentation, "Pod Termination"; kagkarlsson/db-scheduler#365',
  plan(setup) {
    const { leaseMs, holdMaxMs } = setup
    const soonMs = leaseMs / 10
    const workMs = Math.min(leaseMs * 2, holdMaxMs / 2)
    const faults = CLIENTS.map((node, index) => {
      const previous = CLIENTS[index - 1]
      const at =
        previous === undefined
          ? ({ node, event: 'granted', afterMs: workMs / 20 } as const)
          : ({ node: previous, event: 'restarted', afterMs: soonMs } as const)
      return { kind: 'stop', node, at, graceMs: leaseMs * 3, restartMs: soonMs } as const
    })
    return withSlowWork(setup, 'client-1', {
      clients: CLIENTS.length,
      rounds: 2,
      workload: { startMs: [0, soonMs], workMs, thinkMs: workMs, retryMs: soonMs },
      faults,
      horizonMs: Math.max(leaseMs * 30, 300_000),
    })
  },
})
