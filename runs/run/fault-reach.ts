/** Which nodes a fault holds up, and for how long after its end. */

import type { FaultReach } from '#checkers'
import { faults, MESSAGE_DELAY_MS } from '#sim'
import type { AnyFaultPlan } from '#sim'

/** TCP doubles its timeout, so a message may be sent again as long after a cut as the cut has lasted, and 200 ms more. */
const RESEND_MS = 200

const lingersMsOf = (fault: AnyFaultPlan): number => {
  if (fault.kind === 'message') return fault.byMs ?? MESSAGE_DELAY_MS
  const isCut = fault.kind === 'partition' || (fault.kind === 'crash' && fault.silent === true)
  return isCut ? (fault.forMs ?? 0) + RESEND_MS : 0
}

/** Undefined for a fault that holds nobody up. */
export const reachOf = (fault: AnyFaultPlan): FaultReach | undefined => {
  const { effect, isSignal, nodes } = faults[fault.kind]
  if (fault.kind === 'clock' || effect === 'repair' || isSignal === true) return undefined
  return {
    nodes: nodes(fault),
    isMomentary: fault.kind === 'message' && fault.forMs === undefined && (fault.count ?? 1) === 1,
    lingersMs: lingersMsOf(fault),
  }
}
