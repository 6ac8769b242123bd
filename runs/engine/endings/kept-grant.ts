/** A client that waited for too long: which grant the servers kept, and which limit excuses that. */

import type { Witness } from '#checkers'
import { isPlainLock } from '../plan/lock-setup.ts'
import { isScripted } from '../plan/work.ts'
import type { FailedRun } from './failed-run.ts'
import { hindrancesOf, isDelay, leavesNoDeadConnection, RACE_MS } from './hindrances.ts'
import { holdRecordsAt, isGranted, isWorking, withOwnGrant } from './hold-records.ts'
import type { HoldRecord } from './hold-records.ts'
import type { WayName } from './limit-ways.ts'
import { isYoung } from './lost-grant.ts'

/** A wait for a lock that no client used. */
export interface LongWait {
  /** The attempt that waited. */
  readonly waiter: HoldRecord | undefined
  /** The hold whose grant the servers kept; undefined if the lock was free. */
  readonly blocker?: HoldRecord | undefined
  /** When a client got the lock after all. */
  readonly endMs: number | undefined
  /** The limit that explains it. Without one, a rule is broken. */
  readonly excuse?: WayName | undefined
}

/** The checker counts a wait from when a message is held up. Counted from its arrival, the wait may be allowed. */
const isDelayedOnly = ({ plan, spans }: FailedRun, endMs: number): boolean => {
  const arrivals = spans.flatMap(({ what, overAfterMs, fromMs, toMs }) =>
    what === 'messages' && overAfterMs !== undefined && toMs > fromMs ? [toMs] : [],
  )
  return arrivals.length > 0 && endMs - Math.max(...arrivals) < plan.progressWithinMs
}

/** The hold that had its grant in the middle of a wait. At its end, the servers may have granted the lock to the next one. */
const blockerOf = (
  { plan, facts, hasPermits }: FailedRun,
  endMs: number,
): HoldRecord | undefined => {
  const atMs = endMs - plan.progressWithinMs / 2
  const name = [...holdRecordsAt(facts, atMs).values()].find(
    (hold) => isGranted(hold) && !(hasPermits === true && isWorking(hold)),
  )?.name
  return name === undefined ? undefined : holdRecordsAt(facts, endMs).get(name)
}

/** A delay of at most this length leaves a client and its connections as they were. */
const BRIEF_DELAY_MS = 1_000

/** Whether a fault held up a client between its request for the lock and its release. A brief delay that was over before the release is no reason for that to fail. */
export const wasHindered = (run: FailedRun, hold: HoldRecord): boolean => {
  const { client, askedMs, releasingMs = -Infinity, left } = hold
  return hindrancesOf(run, client, askedMs, left?.atMs ?? Infinity).some(
    ({ fault, fromMs, toMs }) =>
      !isDelay(fault) || toMs >= releasingMs || toMs - fromMs > BRIEF_DELAY_MS,
  )
}

const excuseOf = (run: FailedRun, { blocker, endMs }: LongWait): WayName | undefined => {
  const { carrier } = run.measured
  if (isDelayedOnly(run, endMs ?? run.plan.horizonMs)) return 'slow-takeover'
  if (blocker === undefined) {
    // No worker has the job between the end of its lease and the check for stalled jobs.
    const isStalled = run.isHandedOut === true && endMs !== undefined && run.spans.length > 0
    return isStalled ? 'slow-takeover' : undefined
  }
  const { isCrashed = false, prolonged } = blocker
  if (prolonged !== undefined) return undefined
  if (carrier === 'lease') return isCrashed && endMs !== undefined ? 'slow-takeover' : undefined
  if (carrier !== 'connection') return undefined
  if (isCrashed) return 'dead-connection'
  const areAllAlive =
    isPlainLock(run.measured) && run.spans.every(({ fault }) => leavesNoDeadConnection(fault))
  return wasHindered(run, blocker) && !areAllAlive ? 'half-open' : undefined
}

/** Whether a plan demands the lock within less than a lease, so that a TTL hides nothing. */
export const demandsHandOver = ({
  setup,
  measured,
  plan,
}: Pick<FailedRun, 'setup' | 'measured' | 'plan'>): boolean =>
  isScripted(plan) && isPlainLock(measured) && plan.progressWithinMs < setup.leaseMs

/** Whether a grant outlived its release or its failed attempt, until it ended by itself. */
const isLeftBehind = (run: FailedRun, hold: HoldRecord): boolean => {
  const { left, revoked, grantedMs, isCrashed = false } = hold
  if (left === undefined || grantedMs === undefined || isCrashed) return false
  const stays = isPlainLock(run.measured) && run.setup.algorithm.staysAfterRelease === true
  if (left.kind === 'released' && stays) return false
  const endMs = (revoked ?? run.facts.at(-1))?.atMs ?? 0
  // A release that shortens the lease is a cool-down.
  const hasEndedAlone =
    revoked === undefined || revoked.cause === 'session-ended' || !isYoung(run, hold, revoked)
  return hasEndedAlone && endMs - Math.max(left.atMs, grantedMs) >= run.plan.progressWithinMs
}

/** Whether one call of `acquire` lasted from before a release until the end of the allowed wait. */
const sleepsInCall = ({ facts, plan }: FailedRun, { endMs = Infinity }: LongWait): boolean => {
  const all = [...holdRecordsAt(facts, Infinity).values()]
  const { atMs: freeMs } =
    facts.findLast(({ kind, atMs }) => kind === 'released' && atMs < endMs) ?? {}
  return all.some(
    ({ askedMs, enteredMs, left }) =>
      freeMs !== undefined &&
      askedMs <= freeMs &&
      (enteredMs ?? left?.atMs ?? Infinity) >= freeMs + plan.progressWithinMs - RACE_MS,
  )
}

/** A short wait proves nothing by itself: a client may poll slowly, or wait for a cool-down. */
const handOverOf = (run: FailedRun, wait: LongWait): LongWait => {
  const holds = holdRecordsAt(run.facts, Infinity)
  const all = [...holds.values()]
  const isUsedAgain = ({ name }: HoldRecord): boolean =>
    all.some(
      (one) =>
        one.name !== name && one.enteredMs !== undefined && withOwnGrant(holds, one).name === name,
    )
  const blocker = all.find((hold) => isLeftBehind(run, hold) && !isUsedAgain(hold))
  if (blocker !== undefined) return { ...wait, blocker }
  // A waiter that sleeps within its call may have missed the release. `diagnose` tells that from slow polling.
  const isRace = wait.blocker === undefined && (run.spans.length > 0 || sleepsInCall(run, wait))
  return isRace ? wait : { ...wait, excuse: 'slow-takeover' }
}

/** The wait that violated `deadlock-freedom`. */
export const longWaitOf = (run: FailedRun, { events }: Witness): LongWait => {
  const { facts } = run
  const waitingMs = Math.max(...events.map(({ atMs }) => atMs))
  // A holder may crash or release in the instant of its grant, which begins the wait.
  const leftMs = events.findLast(({ kind }) => kind === 'crashed' || kind === 'releasing')?.atMs
  const next = facts
    .filter((one) => one.kind === 'granted')
    .find(({ atMs }) => atMs >= waitingMs && atMs !== leftMs)
  const endMs = next?.atMs
  const asking = events.find((event) => event.kind === 'acquiring') ?? next
  const waiter = asking && holdRecordsAt(facts, Infinity).get(asking.hold)
  const wait = { waiter, endMs, blocker: blockerOf(run, endMs ?? Infinity) }
  return demandsHandOver(run) ? handOverOf(run, wait) : { ...wait, excuse: excuseOf(run, wait) }
}
