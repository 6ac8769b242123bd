/** Why a client worked without the lock: what had ended its grant on the servers. */

import type { FactEvent, FactOf } from '#sim'
import { isClient } from '../plan/lock-setup.ts'
import type { Plan } from '../plan/plan.ts'
import { endingBy } from './endings.ts'
import type { Ending, WayName } from './endings.ts'
import { HINDRANCES, hindrancesOf } from './hindrances.ts'
import type { FaultSpan, Hindered } from './hindrances.ts'
import type { HoldRecord } from './hold-records.ts'
import { isReleasedOnSignal, withSignal } from './stopped-hold.ts'

/** The kind of a lock. */
export interface LockNature {
  /** Infinity if it has no lease. */
  readonly leaseMs: number
  readonly renews: boolean
  /** What ends the lock of a client that has crashed. */
  readonly carrier: 'lease' | 'connection' | 'nothing'
  readonly reactsToStop: boolean
}

/** A run that violated a guarantee. */
export interface FailedRun {
  readonly nature: LockNature
  readonly plan: Plan
  readonly facts: readonly FactEvent[]
  readonly spans: readonly FaultSpan[]
  /** Whether a server that crashes keeps what it has acknowledged. */
  readonly isDurable: boolean
  /** The way in which these servers lose data. */
  readonly forgetting: WayName
  /** What the end of a grant means for this workload, if that is not what its fact says. */
  readonly interpret?: (run: FailedRun, hold: HoldRecord, revoked: Revoked) => Revoked
  /** Why clients waited although no hold had the grant, if that is not `nobody-gets-it`. */
  readonly whyUnused?: (isGrantedLater: boolean) => WayName
}

/** A holder that had more than this share of a lease left after the last fault could have renewed it. */
const TIME_TO_RENEW = 0.5
/** Others measure the age of a lock from another moment than the servers, so a lease this far gone counts as over. */
export const ALMOST_OVER = 0.95
/** Faults that ended more than so many leases before a lease did cannot be the reason. */
const LEASES_BACK = 2

/** The failure of the servers that explains a grant which they lost or gave twice; undefined if there was none. */
export const serverFailure = (
  { nature, spans, isDurable, forgetting }: FailedRun,
  untilMs: number,
): WayName | undefined => {
  const begun = spans.filter(({ fromMs }) => fromMs <= untilMs)
  if (begun.some(({ what }) => what === 'leader')) return 'failover'
  const crashes = begun.flatMap(({ fault: one }) =>
    one.kind === 'crash' && !isClient(one.node) ? [one] : [],
  )
  if (crashes.length === 0) return undefined
  if (nature.carrier === 'connection') return 'connection'
  if (!isDurable || crashes.some(({ losesDisk }) => losesDisk === true)) return forgetting
  // The lease ran out while the server was away.
  return nature.renews ? 'cut-off' : 'delayed'
}

/** Whether a clock was wrong by this time. */
export const hasWrongClock = ({ plan, spans }: FailedRun, untilMs: number): boolean =>
  Object.keys(plan.clocks).length > 0 ||
  spans.some(({ what, fromMs }) => what === 'clock' && fromMs <= untilMs)

/** A client that does not renew is late, whatever held it up. */
const lateBy = (hindered: readonly Hindered[]): WayName =>
  hindered.some(({ how }) => how === 'paused') ? 'paused' : 'delayed'

export type Revoked = FactOf<'service-revoked'>

/** Why a lease ran out before `usedMs`, when its holder still worked. */
const whyExpired = (
  run: FailedRun,
  hold: HoldRecord,
  { atMs }: Revoked,
  usedMs: number,
): WayName => {
  const { leaseMs, renews } = run.nature
  const fromMs = renews ? Math.max(hold.renewedMs ?? 0, atMs - LEASES_BACK * leaseMs) : hold.askedMs
  const hindered = hindrancesOf(run, hold.client, fromMs, renews ? atMs : usedMs).filter(
    ({ how }) => how !== 'clock',
  )
  if (!renews && hindered.length > 0) return lateBy(hindered)
  const lasting = hindered.filter(({ toMs }) => atMs - toMs < TIME_TO_RENEW * leaseMs)
  const how = HINDRANCES.find((name) => lasting.some((one) => one.how === name))
  if (how !== undefined) return how
  if (hasWrongClock(run, usedMs)) return 'clock'
  return hindered.length > 0 ? 'renewal-stopped' : 'no-renewal'
}

/** Whether the request that ended a grant was made to take over a lock whose lease seemed to be over. */
const isTakeover = ({ facts }: FailedRun, { by, atMs }: Revoked): boolean =>
  (by?.activity === 'opening' && !isClient(by.client)) ||
  facts.some((one) => one.kind === 'service-granted' && one.hold === by?.hold && one.atMs === atMs)

/** Whether a driver sent a request of this client twice. A lock that belongs to a connection has no owner value to compare. */
const isUnlockRepeated = (run: FailedRun, { client, atMs }: Revoked): boolean =>
  run.nature.carrier === 'connection' &&
  hindrancesOf(run, client, 0, atMs).some(
    ({ fault }) => fault.kind === 'message' && fault.action === 'duplicate',
  )

/** Whether the request that ended a grant was made for a hold that began later. */
const isByLaterHold = ({ facts }: FailedRun, { hold, by }: Revoked): boolean => {
  const begin = (name: string | undefined): number =>
    facts.findIndex((one) => one.kind === 'acquiring' && one.hold === name)
  return begin(by?.hold) > begin(hold)
}

/** The defect of a lock in which a request that was made for another hold ended this grant. */
export const endedByOther = (run: FailedRun, revoked: Revoked): Ending => {
  const { client, by: { client: by } = { client } } = revoked
  const isOfAttempt = revoked.by?.activity === 'acquiring' && by !== client
  if (isOfAttempt || isTakeover(run, revoked)) return endingBy('taken-early', { client, by })
  if (by !== client) return endingBy('ends-of-other-client', { client, by })
  if (isByLaterHold(run, revoked)) return endingBy('ends-own-earlier', { client, by })
  const way = isUnlockRepeated(run, revoked) ? 'unlocks-own-next' : 'ends-own-next'
  return endingBy(way, { client, by })
}

/** Whether the client had begun to release the lock by this time, while a fault held up its write. */
const isWriteLate = (run: FailedRun, hold: HoldRecord, atMs: number): boolean =>
  (hold.releasingMs ?? Infinity) <= atMs &&
  hindrancesOf(run, hold.client, hold.askedMs, atMs).length > 0

const whyRevoked = (
  run: FailedRun,
  hold: HoldRecord,
  revoked: Revoked,
  usedMs: number,
): WayName => {
  const { client } = hold
  if (revoked.cause === 'lost') return serverFailure(run, usedMs) ?? 'granted-twice'
  if (revoked.cause === 'request' && (revoked.by?.hold ?? hold.name) === hold.name) {
    if (isWriteLate(run, hold, revoked.atMs)) return 'delayed'
    if (isUnlockRepeated(run, revoked)) return 'unlocked-twice'
    // An attempt that removes its own grant has failed.
    return revoked.by?.activity === 'acquiring' ? 'never-had-it' : 'gave-it-back'
  }
  if (revoked.cause === 'session-ended' && run.nature.leaseMs === Infinity) {
    const hindered = hindrancesOf(run, client, hold.grantedMs ?? 0, revoked.atMs)
    const isExcused = hindered.length > 0 || Object.keys(run.plan.services).length > 0
    return isExcused ? 'connection' : 'idle-connection'
  }
  return whyExpired(run, hold, revoked, usedMs)
}

/** Why the servers did not have the grant of this hold alone at `usedMs`. */
export const whyWithoutGrant = (run: FailedRun, hold: HoldRecord, usedMs: number): Ending => {
  const { client, renewedMs = 0 } = hold
  const revoked = hold.revoked && (run.interpret?.(run, hold, hold.revoked) ?? hold.revoked)
  if (hold.grantedMs === undefined) {
    // A leader that was replaced may have granted it.
    const isReplaced = serverFailure(run, usedMs) === 'failover'
    return endingBy(isReplaced ? 'failover' : 'never-had-it', { client })
  }
  if (revoked !== undefined && isReleasedOnSignal(run, hold, revoked)) {
    return endingBy('released-on-signal', { client })
  }
  // Only a write that was under way outlives its client.
  if (hold.isCrashed === true) return endingBy('delayed', { client })
  if (revoked === undefined) {
    const way = isWriteLate(run, hold, usedMs) ? 'delayed' : serverFailure(run, usedMs)
    return endingBy(way ?? 'granted-twice', { client })
  }
  if (revoked.cause === 'request' && revoked.by !== undefined && revoked.by.hold !== hold.name) {
    const isYoung = revoked.atMs - renewedMs < ALMOST_OVER * run.nature.leaseMs
    // One request may remove a lease that is over, and a later one take the lock.
    const isSwept = !isYoung && revoked.by.client !== client && revoked.by.activity === 'acquiring'
    const isWrong =
      !(isSwept || isTakeover(run, revoked)) || (isYoung && !hasWrongClock(run, usedMs))
    if (isWrong) return endedByOther(run, revoked)
  }
  return endingBy(withSignal(run, revoked, whyRevoked(run, hold, revoked, usedMs)), { client })
}
