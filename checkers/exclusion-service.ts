/** exclusion/service: the servers grant the lock to one client at a time, even after they have lost data. */

import type { FactEvent, FactOf } from '#sim'
import { defineChecker } from './checker.ts'
import type { Judgement, RunHeader, SharedHistory } from './checker.ts'
import { keepByClient } from './by-client.ts'
import { grantOf, lifeOf, serviceGrantOf } from './history.ts'
import { watchIntervals } from './intervals.ts'
import type { Overlap } from './intervals.ts'
import { overlapVerdict } from './overlap-verdict.ts'
import { NO_HOLDER, notOffered } from './verdict.ts'

/** The state of one hold. */
interface Hold {
  readonly name: string
  readonly client: string
  /** Whether its client relies on the grant. */
  believing: boolean
  /** The servers' latest grant. */
  granted: FactEvent | undefined
  /** Whether the servers lost that grant, and whether its client relied on it. After a failed acquire no client hears of it. */
  lost: 'unheard' | 'while believing' | undefined
}

/** Whether the servers no longer had the grant of this hold at an event. It still counts then, because they lost it. */
const wasLost = (facts: readonly FactEvent[], hold: string, since: FactEvent): boolean => {
  let lost = false
  for (const event of facts) {
    if (event.kind === 'service-granted' && event.hold === hold) lost = false
    if (event.kind === 'service-revoked' && event.hold === hold) lost = true
    if (event === since) break
  }
  return lost
}

const harmText = (facts: readonly FactEvent[], { earlier, later, since }: Overlap): string => {
  const lost = [earlier, later].find(({ hold }) => wasLost(facts, hold, since))
  if (lost === undefined) {
    return `${earlier.client} and ${later.client} both held the lock according to the servers.`
  }
  const other = lost === earlier ? later : earlier
  return `${lost.client} relied on a grant that the servers had lost, and they granted the lock to ${other.client} as well.`
}

const checkService = ({ isShared }: RunHeader, { facts, clients }: SharedHistory): Judgement => {
  const intervals = watchIntervals({ isShared })
  const holds = new Map<string, Hold>()
  const ofClient = keepByClient<Hold>()
  let isHeardOf = false
  let isServed = false

  const holdOf = (name: string, client: string): Hold => {
    const known = holds.get(name)
    if (known !== undefined) return known
    const hold: Hold = {
      name,
      client,
      believing: false,
      granted: undefined,
      lost: undefined,
    }
    holds.set(name, hold)
    ofClient.add(client, hold)
    return hold
  }

  const disbelieve = (hold: Hold | undefined, event: FactEvent): void => {
    if (hold === undefined) return
    hold.believing = false
    if (hold.lost !== 'while believing') return
    hold.lost = undefined
    intervals.end(hold.client, hold.name, event)
  }

  const revoke = (hold: Hold, event: FactOf<'service-revoked'>): void => {
    if (event.cause === 'lost') hold.lost = hold.believing ? 'while believing' : 'unheard'
    if (hold.lost !== 'while believing') intervals.end(event.client, event.hold, event)
  }

  return {
    see(event) {
      switch (event.kind) {
        case 'granted': {
          isHeardOf = true
          const hold = holdOf(event.hold, event.node)
          hold.believing = true
          if (hold.lost === 'unheard') {
            hold.lost = 'while believing'
            intervals.begin(hold.client, event.hold, event, hold.granted)
          }
          break
        }
        case 'releasing':
        case 'validity-ended':
        case 'lost':
          disbelieve(holds.get(event.hold), event)
          break
        case 'crashed':
          for (const hold of ofClient.take(event.node)) disbelieve(hold, event)
          break
        case 'service-granted': {
          isServed = true
          const hold = holdOf(event.hold, event.client)
          hold.granted = event
          hold.lost = undefined
          intervals.begin(event.client, event.hold, event)
          break
        }
        case 'service-revoked':
          revoke(holdOf(event.hold, event.client), event)
          break
        default:
      }
    },
    end(end) {
      if (!isServed && isHeardOf) {
        return notOffered(NO_HOLDER)
      }
      return overlapVerdict(intervals, clients, end, {
        noun: 'grant',
        story: ({ earlier, later, since }) =>
          since === later.from
            ? [
                serviceGrantOf(earlier.from),
                ...lifeOf(facts, earlier.client, earlier.hold, since),
                serviceGrantOf(later.from),
              ]
            : [
                serviceGrantOf(later.from),
                serviceGrantOf(earlier.from),
                grantOf(facts, later.client, later.hold),
              ],
        harm: (overlap) => harmText(facts, overlap),
      })
    },
  }
}

const unjudged = (why: string): Judgement => ({ see() {}, end: () => notOffered(why) })

/**
 * A grant lasts from service-granted to service-revoked, with one exception: if a server loses its data (a crash without
 * disk, a failover to a replica that was behind), the grant was not revoked. It counts until its holder calls release, its
 * validity ends, or the holder learns that it has lost the lock, or crashes. If a grant is lost before its client hears of it, it
 * counts from the moment when the client does (a reply in flight), and not at all if acquire fails.
 *
 * Clients are compared, not holds: after a failover, the new master may still have the entry of an earlier attempt of the same client,
 * which no other client relies on.
 */
export const exclusionService = defineChecker({
  guarantee: 'exclusion/service',
  code: 'sv',
  kind: 'safety',
  summary: 'the servers grant the lock to one client at a time, even after they have lost data',
  violation: 'the servers granted the lock twice',
  source:
    'redis.io, "Distributed Locks with Redis": why failover-based implementations are not enough',
  sees: [
    'granted',
    'releasing',
    'validity-ended',
    'lost',
    'crashed',
    'service-granted',
    'service-revoked',
  ],
  start(header, history) {
    const { due, holderBy } = header
    if (due?.isGrantedApart === true) return unjudged('each due time has a grant of its own')
    return holderBy === 'told' ? unjudged(NO_HOLDER) : checkService(header, history)
  },
})
