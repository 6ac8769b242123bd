/** hold-lasts: a client keeps the lock until its lease expires. If the lock is renewed or belongs to a connection, the client keeps it until its work is done. A short fault or SIGTERM does not change that. */

import { roundedDuration } from '../../plan/fault-words.ts'
import { isPlainLock } from '../../plan/lock-setup.ts'
import type { FailedRun, Revoked } from '../failed-run.ts'
import { callsWork } from '../failed-run.ts'
import { HINTS, UNTESTED_HINTS } from '../hints.ts'
import type { Hint } from '../hints.ts'
import { followsSignal, hindrancesOfLease, isUnlockRepeated, leaseWords } from '../lost-grant.ts'
import type { LostGrant } from '../lost-grant.ts'
import { ownRequests } from './rule.ts'
import type { Broken, Rule } from './rule.ts'
import { RACE_MS } from '../hindrances.ts'

const NOT_RENEWING = {
  intent: 'the lock is not meant to renew',
  inModule: 'renews: false',
  inModel: 'holdMaxMs: () => <its lease>',
}

/** If a grant ends within this share of its lease, no renewal was due yet, so renewing would not help. */
const EARLY = 1 / 3

type Loss = Pick<Broken, 'name' | 'way' | 'text' | 'hint' | 'declaration'>

const afterSignal = ({ setup }: FailedRun, { end, hold, revoked }: LostGrant): Loss | undefined => {
  const early = (way: string, what: string, hint: Hint): Loss => ({
    name: 'stops-early',
    way,
    text: `after SIGTERM, ${what}`,
    hint,
  })
  const { client } = hold
  if (end === 'signal') {
    const what = `${client} releases the lock before its work ends`
    return early('released-on-signal', what, HINTS.releaseLast)
  }
  if (revoked?.cause === 'session-ended') {
    const what = `the session of ${client} ends before its work`
    return early('closed-on-signal', what, HINTS.closeLast)
  }
  const what = `the heartbeat of ${client} ends before its work`
  const hint = HINTS.heartbeatLast
  return end === 'expired' && setup.renews ? early('heartbeat-ends', what, hint) : undefined
}

const expired = (run: FailedRun, lost: LostGrant, after: string | undefined): Loss => {
  const { client, grantedMs = 0, enteredMs = 0 } = lost.hold
  // An error before the grant has not hit a renewal.
  const hindered = hindrancesOfLease(run, lost).filter(
    ({ fault, toMs }) => fault.kind !== 'refuse' || toMs >= grantedMs,
  )
  // Such a fault may have ended a renewal, or left the client with an old grant. No one hint fits both.
  if (hindered.length > 0 && after !== undefined && hindered.every(({ toMs }) => toMs < enteredMs))
    return {
      name: 'not-renewed',
      way: 'renewal-stopped',
      text: `${client} loses the lock ${after} into its work, although the fault was over before it got the lock`,
    }
  if (hindered.length > 0) {
    return {
      name: 'not-renewed',
      way: 'renewal-stopped',
      text: `${client} does not renew its lease after a fault, although there is time`,
      hint: HINTS.renewAfterError,
    }
  }
  const { renewedMs = grantedMs, revoked } = lost.hold
  const ageMs = (revoked?.atMs ?? Infinity) - grantedMs
  if (
    run.measured.carrier === 'lease' &&
    renewedMs === grantedMs &&
    ageMs < EARLY * run.setup.ttlMs
  )
    return {
      name: 'not-renewed',
      way: 'expires-early',
      text: `the lock of ${client} expires after ${roundedDuration(ageMs)}, long before ${leaseWords(run)} is over`,
    }
  const isGuess = run.measured.renewal === 'tries'
  return {
    name: 'not-renewed',
    way: 'no-renewal',
    text:
      after === undefined
        ? `${client} begins its work after its lock has expired`
        : `${client} loses the lock ${after} into its work`,
    hint: run.setup.renews ? HINTS.renewEveryHold : undefined,
    declaration: isGuess ? NOT_RENEWING : undefined,
  }
}

/** The repair for a `withLock` that releases the lock so long after it has called the work. */
const wrapperHint = (run: FailedRun, afterMs: number): Hint | undefined => {
  if (!isPlainLock(run.measured) || !callsWork(run)) return undefined
  return afterMs < RACE_MS ? HINTS.awaitWork : HINTS.abortWork
}

const lossOf = (run: FailedRun, lost: LostGrant, revoked: Revoked): Loss | undefined => {
  const { client, askedMs, grantedMs = askedMs, enteredMs = revoked.atMs } = lost.hold
  const after = roundedDuration(Math.max(0, revoked.atMs - enteredMs))
  if (lost.end === 'expired')
    return expired(run, lost, revoked.atMs < enteredMs ? undefined : after)
  if (lost.end === 'session') {
    return {
      name: 'not-renewed',
      way: 'idle-connection',
      text: `the connection that has the lock of ${client} ends ${after} into its work`,
      hint: UNTESTED_HINTS.keepConnection,
    }
  }
  if (lost.end !== 'own') return undefined
  // The hold has entered again what an earlier one of its client had left on the servers.
  const isOfEarlierHold = revoked.by?.activity === 'releasing' && grantedMs < askedMs
  const text = isOfEarlierHold
    ? `a late release of ${client} frees the lock that it has entered again`
    : `${client} gives the lock back and goes on working`
  const hint = wrapperHint(run, revoked.atMs - enteredMs)
  return isUnlockRepeated(run, revoked)
    ? { name: 'without-lock', way: 'unlocked-twice', text, hint: UNTESTED_HINTS.unlockOnce }
    : { name: 'without-lock', way: 'gave-it-back', text, hint }
}

export const holdLasts: Rule = {
  name: 'hold-lasts',
  demand: 'a holder must keep the lock until its work is done',
  lostGrant(run, lost) {
    const { hold, revoked, excuse } = lost
    if (revoked === undefined || excuse !== undefined) return undefined
    const ofSignal = followsSignal(run, revoked) ? afterSignal(run, lost) : undefined
    const loss = ofSignal ?? lossOf(run, lost, revoked)
    return loss && { ...loss, ...ownRequests(hold, 'work', revoked.atMs) }
  },
}
