/** server-clock: the wall clock of a client does not decide when a lease expires. */

import { isClient, isPlainLock } from '../../plan/lock-setup.ts'
import type { Plan } from '../../plan/plan.ts'
import { UNTESTED_HINTS } from '../hints.ts'
import { isYoung } from '../lost-grant.ts'
import { ownRequests, requestBehind } from './rule.ts'
import type { Rule } from './rule.ts'

/** Whether some wall clocks of clients are set wrong, and all other clocks are right. */
export const hasOnlyClientOffsets = ({ clocks, faults }: Plan): boolean => {
  const wrong = [
    ...Object.entries(clocks).map(([node, { driftPpm }]) => isClient(node) && driftPpm === 0),
    ...faults.flatMap((one) =>
      one.kind === 'clock' ? isClient(one.node) && one.jumpMs !== undefined : [],
    ),
  ]
  return wrong.length > 0 && wrong.every(Boolean)
}

export const serverClock: Rule = {
  name: 'server-clock',
  demand: 'the clock of the server must decide when a lease ends, not that of a client',
  lostGrant(run, { end, hold, revoked, excuse }) {
    if (!isPlainLock(run.measured) || !hasOnlyClientOffsets(run.plan)) return undefined
    // A job that removes orphans goes by more than their age. Its clock stays a limit.
    if (revoked?.by !== undefined && !isClient(revoked.by.client)) return undefined
    const isByClock =
      excuse === 'clock' || (end === 'foreign' && revoked.by?.activity === 'acquiring')
    if (!isByClock || revoked === undefined || !isYoung(run, hold, revoked)) return undefined
    return {
      name: 'client-clock',
      way: 'client-clock',
      ...(revoked.by === undefined
        ? ownRequests(hold, 'acquire', revoked.atMs)
        : requestBehind(run, revoked)),
      text: `the wrong clock of a client ends the lease of ${hold.client} early`,
      hint: UNTESTED_HINTS.serverClock,
    }
  },
}
