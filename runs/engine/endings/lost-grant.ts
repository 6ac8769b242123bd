/** A client that worked without the lock: what had ended its grant, and which limit excuses that. */

import { ALMOST_OVER } from '#checkers'
import { roundedDuration } from '../plan/fault-words.ts'
import { hasOwnService, isClient, isPlainLock, workMaxMsOf } from '../plan/lock-setup.ts'
import { hasFailedOver, hasWrongClock, isStoppingAt, serverFailure } from './failed-run.ts'
import type { FailedRun, Revoked } from './failed-run.ts'
import { HINDRANCES, hindrancesOf, isServerCrash, RACE_MS } from './hindrances.ts'
import type { Hindered } from './hindrances.ts'
import { finalRecordOf, withOuterGrant } from './hold-records.ts'
import type { HoldRecord } from './hold-records.ts'
import type { WayName } from './limit-ways.ts'

/** What ended a grant. `foreign` is a request of another hold that had no right to. */
type GrantEnd =
  | { readonly end: 'never-granted' | 'standing' | 'crashed'; readonly revoked?: undefined }
  | {
      readonly end: 'signal' | 'foreign' | 'lost' | 'own' | 'session' | 'expired'
      readonly revoked: Revoked
    }

/** A hold that the servers did not grant alone while its client used it. */
export type LostGrant = GrantEnd & {
  readonly hold: HoldRecord
  readonly usedMs: number
  /** The limit that explains it. Without one, a rule is broken. */
  readonly excuse?: WayName | undefined
}

/** A holder that had more than this share of a lease left after the last fault could have renewed it. */
const TIME_TO_RENEW = 0.5
/** Faults that ended more than so many leases before a lease did cannot be the reason. */
const LEASES_BACK = 2

/** A client that does not renew is late, whatever held it up. */
export const lateBy = (hindered: readonly Hindered[]): WayName =>
  hindered.some(({ how }) => how === 'paused') ? 'paused' : 'delayed'

/** Whether the request that ended a grant was made to take over a lock whose lease seemed to be over. */
export const isTakeover = ({ facts }: FailedRun, { by, atMs }: Revoked): boolean =>
  (by?.activity === 'opening' && !isClient(by.client)) ||
  facts.some((one) => one.kind === 'service-granted' && one.hold === by?.hold && one.atMs === atMs)

/** Whether the request that ended a grant belongs to a release, which may be an inner one. */
const isUnlock = ({ facts }: FailedRun, { by, atMs }: Revoked): boolean =>
  by?.activity === 'releasing' ||
  facts.some((one) => one.kind === 'leaving-inner' && one.hold === by?.hold && one.atMs <= atMs)

/** Whether an unlock ended a grant after a driver had sent a request of this client twice. A lock that belongs to a connection has no owner value to compare. */
export const isUnlockRepeated = (run: FailedRun, revoked: Revoked): boolean =>
  run.measured.carrier === 'connection' &&
  isUnlock(run, revoked) &&
  hindrancesOf(run, revoked.client, 0, revoked.atMs).some(
    ({ fault }) => fault.kind === 'message' && fault.action === 'duplicate',
  )

/** Whether the client had begun to release the lock by this time, while a fault held up its write. */
export const isWriteLate = (run: FailedRun, hold: HoldRecord, atMs: number): boolean =>
  (hold.releasingMs ?? Infinity) <= atMs &&
  hindrancesOf(run, hold.client, hold.askedMs, atMs).length > 0

/** Whether a grant ended after SIGTERM, to which the lock reacts. */
export const followsSignal = (run: FailedRun, { client, atMs }: Revoked): boolean =>
  run.measured.reactsToStop && isStoppingAt(run, client, atMs)

/** `its lease of 30 s`. Without the length, a reader cannot see that the lock ended early. */
export const leaseWords = ({ measured, setup }: FailedRun): string =>
  measured.carrier === 'lease' ? `its lease of ${roundedDuration(workMaxMsOf(setup))}` : 'its lease'

/** `before its lease of 30 s is over`, or `before it is released` for a lock without a lease. */
export const tooEarlyWords = (run: FailedRun): string =>
  run.measured.carrier === 'nothing' || run.setup.ttlMs === Infinity
    ? 'before it is released'
    : `before ${leaseWords(run)} is over`

/** Whether a grant ended before its lease was over. */
export const isYoung = (
  run: FailedRun,
  { renewedMs = 0 }: HoldRecord,
  { atMs }: Pick<Revoked, 'atMs'>,
): boolean =>
  atMs - renewedMs <
  ALMOST_OVER * (isPlainLock(run.measured) ? workMaxMsOf(run.setup) : run.setup.ttlMs)

const isForeign = (run: FailedRun, hold: HoldRecord, revoked: Revoked, usedMs: number): boolean => {
  const { cause, by } = revoked
  if (cause !== 'request' || by === undefined || by.hold === hold.name) return false
  const { expiresOnServer = false } = run.measured
  const leaseMs = run.setup.ttlMs
  const isValid = expiresOnServer
    ? revoked.atMs - (hold.renewedMs ?? 0) < leaseMs
    : isYoung(run, hold, revoked)
  if (isValid) return !isTakeover(run, revoked) || !hasWrongClock(run, usedMs)
  // Any attempt or timer may remove a lease that is over, whoever had it. In real code, the request
  // of a timer can look like one of a release.
  const isSwept = by.activity !== 'releasing' || run.measured.holderBy !== undefined
  return !(isSwept || isTakeover(run, revoked))
}

const isToldBy = ({ measured, facts }: FailedRun, hold: HoldRecord, atMs: number): boolean =>
  isPlainLock(measured) && (finalRecordOf(facts, hold).toldMs ?? Infinity) <= atMs

/** A client may end its lease during the work: if the holder is told, or the lease is over. */
const endsOwnLease = (run: FailedRun, hold: HoldRecord, revoked: Revoked): boolean =>
  run.measured.carrier === 'lease' &&
  revoked.by?.client === hold.client &&
  revoked.atMs < (hold.releasingMs ?? Infinity) &&
  (isToldBy(run, hold, revoked.atMs + RACE_MS) ||
    (run.measured.renewal === 'none' &&
      revoked.by.hold === hold.name &&
      !isYoung(run, hold, revoked)))

const endOf = (run: FailedRun, hold: HoldRecord, usedMs: number): GrantEnd => {
  const { name, client, releasingMs = Infinity } = hold
  if (hold.grantedMs === undefined) return { end: 'never-granted' }
  const revoked = hold.revoked && (run.interpret?.(run, hold, hold.revoked) ?? hold.revoked)
  if (revoked?.by?.client === client && revoked.atMs < releasingMs && followsSignal(run, revoked))
    return { end: 'signal', revoked }
  if (hold.isCrashed === true) return { end: 'crashed' }
  if (revoked === undefined) return { end: 'standing' }
  if (endsOwnLease(run, hold, revoked)) return { end: 'expired', revoked }
  if (isForeign(run, hold, revoked, usedMs)) {
    // A release may leave the key for the next client to claim.
    const isHandedOver = isTakeover(run, revoked) && isWriteLate(run, hold, revoked.atMs)
    return { end: isHandedOver ? 'own' : 'foreign', revoked }
  }
  const { cause, by } = revoked
  if (cause === 'lost') return { end: 'lost', revoked }
  if (cause === 'request' && (by?.hold ?? name) === name) return { end: 'own', revoked }
  const isSession = cause === 'session-ended' && run.setup.ttlMs === Infinity
  return { end: isSession ? 'session' : 'expired', revoked }
}

/** The faults that may have kept a holder from renewing, or from finishing within its lease. */
export const hindrancesOfLease = (run: FailedRun, { hold, usedMs, revoked }: LostGrant) => {
  const { ttlMs: leaseMs, renews } = run.setup
  const atMs = revoked?.atMs ?? usedMs
  const fromMs = renews ? Math.max(hold.renewedMs ?? 0, atMs - LEASES_BACK * leaseMs) : hold.askedMs
  // One server may renew its vote just after the others have refused to.
  return hindrancesOf(run, hold.client, fromMs - RACE_MS, renews ? atMs : usedMs).filter(
    ({ how, fault, toMs }) => how !== 'clock' && (toMs >= fromMs || fault.kind === 'refuse'),
  )
}

/** A lock that stops its work only after so many leases has a cap on its renewals. */
const CAPPED_LEASES = 1.2

/** Whether the work took longer than the lock is meant to allow. */
export const isLongWork = (
  { setup, measured, facts }: FailedRun,
  hold: HoldRecord,
  endMs: number,
): boolean => {
  if (!isPlainLock(measured)) return false
  const [leaseMs, workMaxMs] = [setup.ttlMs, workMaxMsOf(setup)]
  const { grantedMs = 0, toldMs = Infinity } = hold
  if (measured.renewal !== 'none')
    return toldMs <= endMs && toldMs - grantedMs > CAPPED_LEASES * leaseMs
  const { enteredMs = 0, releasingMs = Infinity } = finalRecordOf(facts, hold)
  const allowedMs = ALMOST_OVER * workMaxMs
  const hasLasted = endMs - grantedMs >= workMaxMs / 2
  return hasLasted && releasingMs - enteredMs >= allowedMs && (measured.work?.ms ?? 0) < allowedMs
}

/**
 * Whether a fault held up an attempt for this long. A transaction computes its expiry date before
 * it waits for a row or commits, so its lease may be over before the servers show it.
 */
const wasHeldUp = (run: FailedRun, { askedMs, enteredMs = 0 }: HoldRecord, forMs: number) =>
  run.hasOneServer &&
  !run.measured.expiresOnServer &&
  run.isHandedOut !== true &&
  run.spans.some(
    ({ fromMs, toMs }) =>
      toMs <= enteredMs && toMs - Math.max(fromMs, askedMs) >= ALMOST_OVER * forMs,
  )

/** A statement that fails ends its transaction, with the locks of that transaction. */
const hasWorkFailed = ({ measured, facts }: FailedRun, hold: HoldRecord): boolean =>
  measured.carrier === 'connection' && finalRecordOf(facts, hold).hasFailed === true

/** The same for a statement that the server refused during the work. An acquire has to notice such an error. */
const wasAborted = (
  run: FailedRun,
  { client, enteredMs = Infinity }: HoldRecord,
  { atMs }: Revoked,
) =>
  run.measured.carrier === 'connection' &&
  enteredMs <= atMs &&
  hindrancesOf(run, client, atMs, atMs).some(({ fault }) => fault.kind === 'refuse')

/** Whether a lease ended early by as much as the clocks of servers have jumped. Other faults then only made that matter. */
const endsByJump = (
  { setup, spans }: FailedRun,
  { askedMs, renewedMs = 0 }: HoldRecord,
  atMs: number,
): boolean => {
  const missingMs = ALMOST_OVER * setup.ttlMs - (atMs - renewedMs)
  return (
    missingMs > 0 &&
    spans.some(
      ({ fault, fromMs }) =>
        fault.kind === 'clock' &&
        !isClient(fault.node) &&
        askedMs <= fromMs &&
        fromMs <= atMs &&
        (fault.jumpMs ?? 0) >= missingMs,
    )
  )
}

/** A lock that outlasts errors has no reason to give up after one lost message. It takes its own renewal for that of another client. */
const isMisled = (run: FailedRun, hold: HoldRecord): boolean => {
  if (run.measured.triesToTheEnd !== true) return false
  const { client, grantedMs = 0, toldMs = Infinity } = finalRecordOf(run.facts, hold)
  const [first, ...more] = hindrancesOf(run, client, grantedMs, toldMs)
  const isOneMessage = first?.isMomentary === true && more.length === 0
  return isOneMessage && first.fault.kind === 'message' && first.fault.action === 'lose'
}

/** The lease of a session is older than the grant, so a long fault before the grant may have used it up. */
const beforeSessionGrant = (
  run: FailedRun,
  hold: HoldRecord,
  atMs: number,
): readonly Hindered[] => {
  const { groups, ttlMs: leaseMs } = run.setup
  const hasSessions = groups.some(({ definition }) => definition.firstLeader !== undefined)
  if (!hasSessions || hold.renewedMs !== hold.grantedMs || !isYoung(run, hold, { atMs })) return []
  // A client may give its session up at the first error, if it warns the holder.
  if (isToldBy(run, hold, (hold.enteredMs ?? 0) + RACE_MS))
    return hindrancesOf(run, hold.client, atMs - LEASES_BACK * leaseMs, atMs).filter(
      ({ how }) => how !== 'clock',
    )
  const leastMs = TIME_TO_RENEW * leaseMs
  return hindrancesOf(run, hold.client, atMs - leastMs, atMs).filter(
    ({ how, fromMs, toMs }) => how !== 'clock' && Math.min(toMs, atMs) - fromMs >= leastMs,
  )
}

const excuseOfExpiry = (run: FailedRun, lost: LostGrant, atMs: number): WayName | undefined => {
  const { ttlMs: leaseMs, renews } = run.setup
  const { hold, usedMs } = lost
  if (endsByJump(run, hold, atMs)) return 'clock'
  const hindered = [...hindrancesOfLease(run, lost), ...beforeSessionGrant(run, hold, atMs)]
  if (!renews && hindered.length > 0) return lateBy(hindered)
  // A lock may give up at the first error if it warns its holder before the lease ends.
  const mayGiveUp = isToldBy(run, hold, atMs) && !isMisled(run, hold)
  const lasting = hindered.filter(({ toMs }) => mayGiveUp || atMs - toMs < TIME_TO_RENEW * leaseMs)
  const how = HINDRANCES.find((name) => lasting.some((one) => one.how === name))
  if (how !== undefined) return how
  if (hasWrongClock(run, usedMs)) return 'clock'
  const missingMs = leaseMs - (atMs - (hold.grantedMs ?? 0))
  if (missingMs > (1 - ALMOST_OVER) * leaseMs && wasHeldUp(run, hold, missingMs)) return 'delayed'
  return isLongWork(run, hold, atMs) ? 'long-work' : undefined
}

/** The ways of `serverFailure` which say that a server has restarted with its data. */
const isRestart = (way: WayName | undefined): boolean => way === 'delayed' || way === 'cut-off'

/** The limit behind a grant that a server has lost. A user's server has forgotten it if the next client got the lock before the lease was over. */
const excuseOfLoss = (run: FailedRun, lost: LostGrant, atMs: number): WayName | undefined => {
  const { hold, usedMs } = lost
  const failure = serverFailure(run, usedMs)
  if (failure === undefined || !hasOwnService(run.setup)) return failure
  const nextMs =
    run.facts.find(
      (one) => one.kind === 'service-granted' && one.hold !== hold.name && one.atMs >= atMs,
    )?.atMs ?? usedMs
  if (isYoung(run, hold, { atMs: nextMs })) {
    if (!isRestart(failure)) return failure
    return hasWrongClock(run, usedMs) ? 'clock' : 'own-server-forgets'
  }
  // A server that waits for a lease after its restart needs no disk.
  if (failure === 'failover') return failure
  if (run.setup.renews) return 'cut-off'
  return isLongWork(run, hold, nextMs) ? 'long-work' : lateBy(hindrancesOfLease(run, lost))
}

/**
 * A server may forget its vote before the others give theirs, so that a correct client counts a quorum which never existed at one time.
 * For a built-in service, the diagnosis finds that out with durable servers. A user's service has no such option.
 */
const excuseOfLostVote = (run: FailedRun, lost: LostGrant): WayName | undefined => {
  if (run.hasOneServer || !hasOwnService(run.setup)) return undefined
  const { askedMs, enteredMs = askedMs } = lost.hold
  const crash = run.spans.find(
    ({ fault, fromMs }) => isServerCrash(fault) && askedMs < fromMs && fromMs < enteredMs,
  )
  const hold = { ...lost.hold, grantedMs: askedMs, renewedMs: askedMs }
  return crash && excuseOfLoss(run, { ...lost, hold }, crash.fromMs)
}

const excuseOf = (run: FailedRun, lost: LostGrant): WayName | undefined => {
  const { end, hold, revoked, usedMs } = lost
  switch (end) {
    case 'never-granted':
      // A leader that was replaced may have granted it.
      if (hasFailedOver(run, usedMs)) return 'failover'
      return wasHeldUp(run, hold, run.setup.ttlMs)
        ? lateBy(hindrancesOfLease(run, lost))
        : excuseOfLostVote(run, lost)
    case 'crashed':
      // Only a write that was under way outlives its client.
      return 'delayed'
    case 'standing': {
      if (isWriteLate(run, hold, usedMs)) return 'delayed'
      // A restart that was over before the client asked has not taken its grant.
      const spans = run.spans.filter(({ what, toMs }) => what === 'leader' || toMs >= hold.askedMs)
      const failure = serverFailure({ ...run, spans }, usedMs)
      // A server that still has one grant after its restart must not give a second one.
      return isRestart(failure) && hasOwnService(run.setup) ? undefined : failure
    }
    case 'lost':
      if (wasAborted(run, hold, revoked)) return 'aborted'
      return (
        excuseOfLoss(run, lost, revoked.atMs) ?? (hasWorkFailed(run, hold) ? 'delayed' : undefined)
      )
    case 'own':
      return isWriteLate(run, hold, revoked.atMs) ? 'delayed' : undefined
    case 'session': {
      const hindered = hindrancesOf(run, hold.client, hold.grantedMs ?? 0, revoked.atMs)
      return hindered.length + Object.keys(run.plan.services).length > 0 ? 'connection' : undefined
    }
    case 'expired':
      return excuseOfExpiry(run, lost, revoked.atMs)
    case 'signal':
    case 'foreign':
      return undefined
  }
}

/** Why the servers did not have the grant of this hold alone at `usedMs`. */
export const lostGrantOf = (run: FailedRun, record: HoldRecord, usedMs: number): LostGrant => {
  const hold = withOuterGrant(record)
  const lost = { ...endOf(run, hold, usedMs), hold, usedMs }
  return { ...lost, excuse: excuseOf(run, lost) }
}
