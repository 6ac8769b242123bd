/** unsentRenewal: a holder has a timer for its renewal, and its lease ends before that has sent anything. */

import { HINTS } from '../../../engine/endings/hints.ts'
import type { Hint } from '../../../engine/endings/hints.ts'
import { holdRecordsAt } from '../../../engine/endings/hold-records.ts'
import { roundedDuration } from '../../../engine/plan/fault-words.ts'
import { unsentRenewalIn } from '../../../engine/requests/renewal-timer.ts'
import { isRead } from '../../../engine/requests/traced-requests.ts'
import { withLine } from './cause.ts'
import type { Cause } from './cause.ts'

export const unsentRenewal: Cause = ({ log, breach, own, isWait }) => {
  const { atMs = Infinity, hold: name = '', stage } = breach
  const hold = holdRecordsAt(log.facts, atMs).get(name)
  const hasExpired = hold?.revoked?.cause === 'expired' && hold.revoked.atMs === atMs
  const isSilent = own.every((one) => one.stage !== 'work' || isRead(one))
  if (isWait || stage !== 'work' || !hasExpired || !isSilent) return undefined
  const timer = unsentRenewalIn(log, hold, atMs)
  if (timer === undefined) return undefined
  const { ms, setMs, fired = Infinity, waitsFor, line } = timer
  const cause = (what: string, repair: Hint) =>
    ({
      requests: [],
      fact: `${withLine('the timer of the renewal', line)} ${what}`,
      repairs: [repair],
      lines: [line],
      excludesHints: true,
      mayBeMeant: true,
    }) as const
  if (setMs + ms >= atMs)
    return cause(
      `is set to ${roundedDuration(ms)}, so the lease ends before it fires`,
      HINTS.renewInTime,
    )
  // A pause has kept it from firing.
  if (fired >= atMs) return undefined
  return waitsFor === undefined
    ? cause(
        `fires after ${roundedDuration(ms)}, but no renewal leaves the process`,
        HINTS.reachRenewal,
      )
    : cause(`fires, but the renewal waits for ${waitsFor}`, HINTS.renewalConnection)
}
