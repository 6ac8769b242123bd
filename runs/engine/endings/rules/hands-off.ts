/** hands-off: no request ends or renews a lock that is still valid and belongs to another acquisition. */

import { isClient } from '../../plan/lock-setup.ts'
import type { FailedRun, Revoked } from '../failed-run.ts'
import { UNTESTED_HINTS } from '../hints.ts'
import { isTakeover, isUnlockRepeated, tooEarlyWords } from '../lost-grant.ts'
import { requestBehind } from './rule.ts'
import type { Broken, ForeignChange, Rule } from './rule.ts'

/** Whether the request that ended a grant was made for a hold that began later. */
const isByLaterHold = ({ facts }: FailedRun, { hold, by }: Revoked): boolean => {
  const begin = (name: string | undefined): number =>
    facts.findIndex((one) => one.kind === 'acquiring' && one.hold === name)
  return begin(by?.hold) > begin(hold)
}

const ended = (run: FailedRun, revoked: Revoked): Broken => {
  const found = { name: 'ends-other', ...requestBehind(run, revoked) } as const
  const { client, by } = found
  if ((revoked.by?.activity === 'acquiring' && by !== client) || isTakeover(run, revoked)) {
    const verb = isClient(by) && isTakeover(run, revoked) ? 'overwrites' : 'removes'
    const text = `${by} ${verb} the lock of ${client} ${tooEarlyWords(run)}`
    return { ...found, way: 'taken-early', text }
  }
  if (by !== client)
    return {
      ...found,
      way: 'ends-of-other-client',
      text: `${by} removes the lock of ${client}`,
    }
  if (isByLaterHold(run, revoked)) {
    const text = `${client} uses and removes the lock that its own earlier acquisition left behind`
    return { ...found, way: 'ends-own-earlier', text }
  }
  const text = `a late request of ${client} removes the lock that ${client} has since acquired again`
  return isUnlockRepeated(run, revoked)
    ? { ...found, way: 'unlocks-own-next', text, hint: UNTESTED_HINTS.unlockOnce }
    : { ...found, way: 'ends-own-next', text }
}

const changed = (run: FailedRun, change: ForeignChange): Broken => {
  if (change.kind === 'service-revoked') return ended(run, change)
  const request = requestBehind(run, change)
  return {
    name: 'renews-other',
    way: 'renews-other',
    ...request,
    text: `${request.by} renews the lock of ${request.client}`,
  }
}

export const handsOff: Rule = {
  name: 'hands-off',
  demand: 'a request must not end or renew a lock that is not its own',
  foreignRequest: changed,
  lostGrant: (run, { end, revoked }) => (end === 'foreign' ? ended(run, revoked) : undefined),
  longWait: (run, { blocker }) => blocker?.prolonged && changed(run, blocker.prolonged),
}
