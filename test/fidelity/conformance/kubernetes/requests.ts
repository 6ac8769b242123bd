/** The request that a candidate sends for a step, which depends on the record that it saw last. */

import type { LeaseRecord } from '../../../../algorithms/kubernetes/kubernetes-api.ts'
import { fieldsOf } from './recording.ts'
import type { Request } from './recording.ts'
import type { Step } from './steps.ts'

/** The time between two steps. Its fraction is the smallest of a simulated clock. */
const STEP_MS = 100.125

/** A candidate that has seen nothing cannot update: it creates the object if it wants to lead, and else gets it. */
export const requestOf = (step: Step, index: number, seen: LeaseRecord | undefined): Request => {
  if (!('leaseDurationMs' in step)) return { client: step.client, op: step.does }
  const { client, does, leaseDurationMs } = step
  const nowMs = (index + 1) * STEP_MS
  const own: LeaseRecord = {
    holderIdentity: `c${client}`,
    // As client-go cuts it: less than a second is 0.
    leaseDurationSeconds: Math.floor(leaseDurationMs / 1_000),
    acquireTimeMs: nowMs,
    renewTimeMs: nowMs,
    leaderTransitions: 0,
  }
  if (does === 'create' || (seen === undefined && does === 'take-over')) {
    return { client, op: 'create', record: fieldsOf(own) }
  }
  if (seen === undefined) return { client, op: 'get' }
  const { acquireTimeMs, leaderTransitions } = seen
  const records = {
    renew: { ...own, acquireTimeMs, leaderTransitions },
    'take-over': { ...own, leaderTransitions: leaderTransitions + 1 },
    release: { ...own, holderIdentity: '', leaseDurationSeconds: 1, leaderTransitions },
    repeat: seen,
  }
  return { client, op: 'update', record: fieldsOf(records[does]) }
}
