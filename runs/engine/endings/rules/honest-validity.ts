/** honest-validity: the time that the lock reports as `validUntil` is not later than its expiry on the servers. */

import { ALMOST_OVER } from '#checkers'
import { isPlainLock } from '../../plan/lock-setup.ts'
import { hasWrongClock } from '../failed-run.ts'
import { HINTS } from '../hints.ts'
import { ownRequests } from './rule.ts'
import type { Rule } from './rule.ts'

export const honestValidity: Rule = {
  name: 'honest-validity',
  demand: 'validUntil must not be later than the expiry on the servers',
  lostGrant(run, { end, hold, revoked, usedMs }, guarantee) {
    const leaseMs = run.setup.ttlMs
    if (guarantee !== 'exclusion/validity' || end !== 'expired' || !isPlainLock(run.measured))
      return undefined
    const excessMs = (hold.validUntilMs ?? 0) - revoked.atMs
    if (hasWrongClock(run, usedMs) || excessMs <= (1 - ALMOST_OVER) * leaseMs) return undefined
    return {
      name: 'late-validity',
      way: 'late-validity',
      ...ownRequests(hold, 'acquire', revoked.atMs),
      text: `${hold.client} counts on the lock after it has expired`,
      hint: run.spans.length > 0 ? HINTS.earlierValidity : undefined,
    }
  },
}
