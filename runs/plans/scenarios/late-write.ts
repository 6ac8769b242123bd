/** `late-write`: the holder's write arrives long after its lease has expired. */

import { HOST_OPERATION } from '#sim'
import { DEFAULTS } from '../../engine/plan/defaults.ts'
import type { LockSetup } from '../../engine/plan/lock-setup.ts'
import { troubledJobs } from './job-scenarios.ts'
import { lastWriteOf, withoutRequest } from './own-work.ts'
import { defineScenario } from './scenario.ts'

const GRANTED = { node: 'client-1', event: 'granted' } as const

/** The message that is the write, and a moment soon after it was sent; undefined if the lock's own work has no write. */
const aimsOf = (setup: LockSetup) => {
  const { leaseMs } = setup
  const work = setup.algorithm.realCode?.observed.work
  if (work === undefined) {
    return {
      write: { operation: 'write', at: 0 },
      sent: { node: 'client-1', event: 'write-sent', afterMs: leaseMs / 300 },
    } as const
  }
  const index = lastWriteOf(work)
  const write = work.requests[index]
  return (
    write && {
      write: { operation: HOST_OPERATION, at: GRANTED, nth: index + 1 },
      sent: { ...GRANTED, afterMs: Math.ceil(write.afterMs + leaseMs / 30) },
    }
  )
}

/** The time in which the store and the next holder react to the write. */
const REACTION_MS = 5_000

/** The run must last until the write has arrived. Its plan names a limit only if the default is too short. */
const horizonAfter = (arrivalMs: number, leaseMs: number) =>
  arrivalMs + REACTION_MS > DEFAULTS.horizonMs
    ? { horizonMs: Math.max(4 * leaseMs, arrivalMs + REACTION_MS) }
    : {}

/** The lease was valid when the client sent the write, so only a check at the store can detect this. */
export const lateWrite = defineScenario({
  name: 'late-write',
  summary: 'the network delays the holder’s write by three leases; meanwhile the holder crashes',
  source: 'github.blog, incident of 22 December 2012 (packets delayed by some 90 s)',
  jobPlans: troubledJobs(['late']),
  plan(setup) {
    const { leaseMs } = setup
    const aims = aimsOf(setup)
    if (aims === undefined) return withoutRequest('its work would have to send a write')
    const byMs = leaseMs * 3
    return {
      clients: 2,
      ...horizonAfter(aims.sent.afterMs + byMs, leaseMs),
      workload: { startMs: [0, leaseMs / 2], workMs: leaseMs / 30, retryMs: leaseMs / 100 },
      faults: [
        {
          kind: 'message',
          action: 'delay',
          from: 'client-1',
          to: 'store',
          ...aims.write,
          byMs,
        },
        { kind: 'crash', node: 'client-1', at: aims.sent },
      ],
    }
  },
})
