/** ownership: no client ends or renews a lock that is not its own, neither by a release nor from a background task. */

import type { FactEvent, FactOf, Origin } from '#sim'
import { defineChecker } from './checker.ts'
import type { Finding, Judgement, RunHeader, SharedHistory, Witness } from './checker.ts'
import { lifeOf, serviceGrantOf } from './history.ts'
import { held, inTraceOrder, NO_HOLDER, notOffered, untested, violated } from './verdict.ts'
import { countOf, inMs } from './words.ts'
import { isReliedOn } from './reliance.ts'

/** Others measure the age of a lock from another moment than the servers, so a lease this far gone counts as over. */
export const ALMOST_OVER = 0.95

type Revoked = FactOf<'service-revoked'>

/** A grant that a request ended. */
type Ended = Revoked & { readonly by: Origin }

/** What a request did to a grant that is not its own. */
type Harm = Ended | FactOf<'service-prolonged'>

const isByRequest = (event: Revoked): event is Ended =>
  event.cause === 'request' && event.by !== undefined

/** One attempt to get the lock, and the hold that it led to. Places are positions in the history of facts. */
interface Attempt {
  askedAt: number
  /** Where its client gave it up: acquire failed, release began, or it was told that it had lost the lock. */
  leftAt: number
  /** Whether acquire returned the lock. */
  succeeded: boolean
  /** When acquire began, and when it returned the lock. */
  askedMs?: number
  toldMs?: number
  /** When the servers granted it or its holder renewed it; undefined if it is no longer granted. */
  servedSinceMs: number | undefined
  /** The same for a grant that a server lost. It may come back from the disk or a replica, and is then as old as before. */
  lostSinceMs?: number | undefined
}

const requestOf = ({ hold, client, activity }: Origin, succeeded: boolean): string => {
  if (activity === 'releasing') return `the release of ${hold}`
  if (activity === 'opening') return `a background request of ${client}`
  return succeeded ? `a background request of ${hold}` : `a request of the failed attempt ${hold}`
}

const harmText = ({ kind, by, client }: Harm): string => {
  if (kind === 'service-prolonged') return `${by.client} renewed the lock that ${client} held.`
  const isRelease = by.activity === 'releasing'
  if (by.client === client) {
    return `${client} ${isRelease ? 'released' : 'ended'} the lock that it held from another acquisition.`
  }
  return isRelease
    ? `${by.client} released the lock that ${client} held.`
    : `${by.client} took the lock away from ${client}.`
}

const explain = (history: readonly FactEvent[], harm: Harm): Witness => {
  const { by, hold } = harm
  let granted: FactEvent | undefined
  let entered: FactEvent | undefined
  let released: FactEvent | undefined
  for (const event of history) {
    if (event === harm) break
    if (event.kind === 'service-granted' && event.hold === hold) granted = event
    if (event.kind === 'granted' && event.hold === by.hold) entered = event
    if (event.kind === 'releasing' && event.hold === by.hold) released = event
  }
  const request = requestOf(by, entered !== undefined)
  const verb = harm.kind === 'service-prolonged' ? 'renewed' : 'ended'
  return {
    events: inTraceOrder(history, [granted, released ?? entered, harm]),
    proof: [
      ...(by.activity === 'opening' ? [] : lifeOf(history, by.client, by.hold, harm)),
      ...(granted === undefined ? [] : [serviceGrantOf(granted)]),
      `${harm.node} ${verb} the hold ${hold} at ${inMs(harm.atMs)} because of ${request}.`,
      harmText(harm),
    ],
  }
}

const checkOwnership = (
  { leaseMs = Infinity, holderBy }: RunHeader,
  { facts, holds: contention }: SharedHistory,
): Judgement => {
  const attempts = new Map<string, Attempt>()
  /** The place of each client's last crash. */
  const crashes = new Map<string, number>()
  /** Holds that were ended by what may be a takeover: the next grant decides. */
  let undecided: Ended[] = []
  let releases = 0
  let isHeardOf = false
  let isServed = false
  /** The number of holds that the servers currently grant. */
  let standing = 0
  /** Releases that began while the lock was granted, to the same hold or another. */
  const met = new Set<string>()
  /** Whether the servers have answered one of them. */
  let isTested = false
  const suspected: Harm[] = []
  const isGuessed = holderBy !== undefined

  const attemptOf = (hold: string): Attempt => {
    let attempt = attempts.get(hold)
    if (attempt === undefined) {
      attempt = { askedAt: Infinity, leftAt: Infinity, succeeded: false, servedSinceMs: undefined }
      attempts.set(hold, attempt)
    }
    return attempt
  }

  const isDead = (client: string, { askedAt }: Attempt): boolean =>
    askedAt < (crashes.get(client) ?? -1)

  const leave = (hold: string): void => {
    const attempt = attemptOf(hold)
    attempt.leftAt = Math.min(attempt.leftAt, facts.length)
  }

  const accuse = (event: Harm): void => void suspected.push(event)

  /** For the same client: it may remove the entry of an earlier attempt, and it may release its lock in the background. */
  const mayEndOwn = (by: Origin, requester: Attempt, victim: Attempt): boolean => {
    if (by.activity === 'opening') return true
    const sinceWhen = by.activity === 'acquiring' ? facts.length : requester.askedAt
    return victim.leftAt < sinceWhen
  }

  const check = (event: Ended): void => {
    const { by, client, hold, atMs } = event
    const victim = attemptOf(hold)
    const requester = attemptOf(by.hold)
    if (by.client === client && mayEndOwn(by, requester, victim)) return
    const ageMs = atMs - (victim.servedSinceMs ?? atMs)
    const isExpired = ageMs >= leaseMs
    if (isGuessed && ageMs >= (by.activity === 'releasing' ? 1 : ALMOST_OVER) * leaseMs) return
    if (holderBy === 'told' && requester.toldMs === atMs) return
    const hasIt = requester.servedSinceMs !== undefined
    // A replica may hear late of an attempt that has got the lock: this is still part of acquiring.
    const isAcquiring = by.activity === 'acquiring' && (!requester.succeeded || hasIt)
    if (isAcquiring || by.activity === 'opening') {
      if (isExpired || hasIt || victim.leftAt < Infinity || isDead(client, victim)) return
    } else if (by.client !== client) {
      accuse(event)
      return
    }
    undecided.push(event)
  }

  const grant = (event: FactOf<'service-granted'>): void => {
    isServed = true
    standing++
    const attempt = attemptOf(event.hold)
    // A grant that is known only from its reply may be as old as the attempt.
    const earliestMs = holderBy === 'told' && attempt.succeeded ? attempt.askedMs : undefined
    attempt.servedSinceMs = attempt.lostSinceMs ?? earliestMs ?? event.atMs
    for (const one of undecided) if (one.by.hold !== event.hold) accuse(one)
    undecided = []
  }

  const conclude = (): Finding => {
    undecided.forEach(accuse)
    const all = isGuessed ? suspected.filter((one) => isReliedOn(facts, one)) : suspected
    const [first] = all
    const renewals = all.filter(({ kind }) => kind === 'service-prolonged')
    const violations = all.length - renewals.length
    const prolonged = new Set(renewals.map(({ hold }) => hold))
    const measures = { violations: violations + prolonged.size, releases }
    const seen = countOf(releases, 'release')
    if (first !== undefined) {
      const harms = [
        ...(violations > 0 ? [`${countOf(violations, 'hold')} ended`] : []),
        ...(prolonged.size > 0 ? [`${countOf(prolonged.size, 'hold')} renewed`] : []),
      ]
      return violated(
        `${seen}, ${harms.join(' and ')} by a request made for another`,
        measures,
        explain(facts, first),
      )
    }
    if (holderBy === 'told' || (!isServed && isHeardOf)) return notOffered(NO_HOLDER)
    if (releases === 0) return untested('no client released the lock', measures)
    if (!isTested)
      return untested(`${seen}, but none reached the servers while the lock was granted`, measures)
    if (contention.began() === undefined) {
      return untested(`${seen}, but no two holds competed`, measures)
    }
    if (suspected.length > 0)
      return held(`${seen}, no harm to a client that had the lock`, measures)
    return held(`${seen}, each of its own hold only`, measures)
  }

  return {
    see(event) {
      switch (event.kind) {
        case 'acquiring':
          Object.assign(attemptOf(event.hold), { askedAt: facts.length, askedMs: event.atMs })
          break
        case 'granted':
          isHeardOf = true
          Object.assign(attemptOf(event.hold), { succeeded: true, toldMs: event.atMs })
          break
        case 'denied':
        case 'lost':
          leave(event.hold)
          break
        case 'releasing':
          releases++
          if (standing > 0) met.add(event.hold)
          leave(event.hold)
          break
        case 'released':
          if (event.outcome !== 'unknown' && met.has(event.hold)) isTested = true
          break
        case 'crashed':
          crashes.set(event.node, facts.length)
          break
        case 'service-granted':
          grant(event)
          break
        case 'service-renewed':
          attemptOf(event.hold).servedSinceMs = event.atMs
          break
        case 'service-prolonged':
          accuse(event)
          break
        case 'service-revoked': {
          standing--
          if (event.by?.activity === 'releasing') isTested = true
          if (isByRequest(event) && event.by.hold !== event.hold) check(event)
          const attempt = attemptOf(event.hold)
          attempt.lostSinceMs = event.cause === 'lost' ? attempt.servedSinceMs : undefined
          attempt.servedSinceMs = undefined
          break
        }
        default:
      }
    },
    end: conclude,
  }
}

/**
 * Checked on the servers: a request that ends a grant must have been made for that hold. All requests count: a release, even if it
 * arrives late, a watchdog, a session monitor, the clean-up after a failed acquire. These are not violations:
 *
 * - a takeover: a request of an attempt that has not got the lock yet, if the servers then grant the lock to that attempt (the
 *   exclusion guarantees check whether that was correct), or if the removed grant is older than a lease, was given up, or belongs to a
 *   client that has crashed;
 * - the removal of an entry that an earlier attempt of the same client left behind, unless the client crashed in between: after a
 *   restart it is another holder;
 * - a job of the lock, such as a sweeper, that removes such grants: this is how the lock expires.
 *
 * A request that gives more time to the lease of another client is a violation too, such as a PEXPIRE that does not compare the owner.
 * A client may renew a lease that it shares with others, and those of the other clients of its process. A reader may renew those of other readers.
 *
 * Real code does not say who holds its lock, so there the grant must belong to a client that relies on it, and its lease must not be over.
 *
 * A process that was started inside acquire counts as acquiring until acquire returns the lock, and from then on as a background
 * task of the hold.
 */
export const ownership = defineChecker({
  guarantee: 'ownership',
  code: 'ow',
  kind: 'safety',
  summary: 'no client ends or renews a lock that is not its own, not even from a background task',
  violation: 'a request ended or renewed a lock that was not its own',
  source:
    'redis.io, "Distributed Locks with Redis": why a client must not remove a lock created by another; Jepsen OwnerAwareMutex',
  sees: [
    'acquiring',
    'granted',
    'denied',
    'lost',
    'releasing',
    'released',
    'crashed',
    'service-granted',
    'service-renewed',
    'service-revoked',
    'service-prolonged',
  ],
  start: checkOwnership,
})
