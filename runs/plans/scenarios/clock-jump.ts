/** `clock-jump`: the wall clock of one server jumps ahead while the lock is held on a bare majority. */

import type { ScenarioPlan, Skip } from '../../engine/plan/plan.ts'
import { troubledJobs } from './job-scenarios.ts'
import { withSlowWork } from './own-work.ts'
import { bareMajority, defineScenario, pivot } from './scenario.ts'
import type { LockSetup } from '../../engine/plan/lock-setup.ts'

const jump = (setup: LockSetup): ScenarioPlan | Skip => {
  const { leaseMs, servers } = setup
  if (servers.length === 0) return { skip: 'it has no servers' }
  // A queue needs its usual time to notice that the lease is gone.
  const isLong =
    setup.algorithm.realCode?.observed.jobQueue !== undefined && setup.holdMaxMs === Infinity
  const workMs = isLong ? leaseMs * 2 : leaseMs / 2
  return withSlowWork(setup, 'client-1', {
    clients: 2,
    workload: { startMs: [0, leaseMs * 0.21], workMs, retryMs: leaseMs / 100 },
    faults: [{ kind: 'clock', node: pivot(setup), at: leaseMs / 5, jumpMs: leaseMs * 0.9 }],
  })
}

/** C1 has three servers of five; the clock of one jumps past the lease; C2 gets this server and the other two. */
export const clockJump = defineScenario({
  name: 'clock-jump',
  summary:
    'the clock of one server jumps ahead while the lock is held on a bare majority of servers',
  source: 'Kleppmann (2016), "clock on node C jumps forward"',
  jobPlans: troubledJobs(['clock']),
  plan(setup) {
    const plan = jump(setup)
    if ('skip' in plan) return plan
    return { ...plan, faults: [...bareMajority(setup), ...(plan.faults ?? [])] }
  },
})

/** A negative control: C1 has all servers, so one clock jump gives C2 only one of five. */
export const clockJumpAllHeld = defineScenario({
  name: 'clock-jump-all-held',
  summary: 'like clock-jump, but the lock is held on all servers: one jump must do no harm',
  source: 'negative control to Kleppmann’s clock jump',
  plan: jump,
})
