/** The registry of causes: one line each. */

import { blindWrite } from './blind-write.ts'
import type { Cause } from './cause.ts'
import { callHangs } from './call-hangs.ts'
import { clearedOwner } from './cleared-owner.ts'
import { droppedOptions } from './dropped-options.ts'
import { leakedConnections } from './leaked-connections.ts'
import { leakedTimer } from './leaked-timer.ts'
import { lostSwap } from './lost-swap.ts'
import { processEnded } from './process-ended.ts'
import { sameValue } from './same-value.ts'
import { staleRead } from './stale-read.ts'
import { staysDisconnected } from './stays-disconnected.ts'
import { uncaughtError } from './uncaught-error.ts'
import { unsentRenewal } from './unsent-renewal.ts'
import { startUpDelete } from './start-up-delete.ts'
import { waitCycle } from './wait-cycle.ts'
import { wentOn } from './went-on.ts'
import { wrongLease } from './wrong-lease.ts'

/** The first one wins, so the earlier step of a hold comes first. */
const CAUSES: readonly Cause[] = [
  uncaughtError,
  waitCycle,
  processEnded,
  startUpDelete,
  droppedOptions,
  lostSwap,
  sameValue,
  wentOn,
  staleRead,
  blindWrite,
  wrongLease,
  unsentRenewal,
  leakedTimer,
  leakedConnections,
  callHangs,
  staysDisconnected,
  clearedOwner,
]

export const firstCause: Cause = (suspect) => {
  for (const cause of CAUSES) {
    const found = cause(suspect)
    if (found !== undefined) return found
  }
  return undefined
}
