/** PostgreSQL's check for a deadlock, which first tries other orders of the queues (src/backend/storage/lmgr/README). */

import type { Session } from './memory.ts'
import type { Obstacle, Wait } from './waits.ts'

/** `behind` waits for `ahead` only because of their order in a queue. */
interface Pair {
  readonly behind: Wait
  readonly ahead: Wait
}

/** The queues that have another order than now. */
type Orders = ReadonlyMap<Obstacle, readonly Wait[]>

const holdersAgainst = (wait: Wait): readonly Session[] =>
  wait.obstacle.holdersAgainst?.(wait) ?? [wait.obstacle.blockerOf(wait) ?? []].flat()

const waitsAheadOf = (wait: Wait, orders?: Orders): readonly Wait[] => {
  const { obstacle } = wait
  const queue = orders?.get(obstacle) ?? obstacle.waits ?? []
  return queue
    .slice(0, queue.indexOf(wait))
    .filter((ahead) => obstacle.areInConflict?.(ahead, wait) ?? true)
}

/** The sessions that have the lock for which a session waits, or will get it first. */
export const blockersOf = ({ wait }: Session): readonly Session[] =>
  wait === undefined || wait.ending !== undefined
    ? []
    : [...new Set([...holdersAgainst(wait), ...waitsAheadOf(wait).map(({ session }) => session)])]

/** A wait as it was when the server found a deadlock. */
export interface CycleLink extends Pick<Wait, 'session' | 'table' | 'key'> {
  readonly request: Session['request']
}

export const linkOf = ({ session, table, key }: Omit<CycleLink, 'request'>): CycleLink => ({
  session,
  table,
  key,
  request: session.request,
})

/** The shortest cycle of waits that begins with this session; undefined if it is in none. */
export const cycleOf = (start: Session): readonly CycleLink[] | undefined => {
  const paths = new Map<Session, readonly Session[]>([[start, [start]]])
  for (const [session, path] of paths) {
    for (const next of blockersOf(session)) {
      if (next === start) return path.map(({ wait }) => linkOf(wait as Wait))
      if (!paths.has(next)) paths.set(next, [...path, next])
    }
  }
  return undefined
}

/** The pairs in a cycle of waits through `start`, the last one first; undefined if there is no cycle. */
const cycleThrough = (start: Session, orders: Orders): readonly Pair[] | undefined => {
  const seen = new Set<Session>()
  const from = (session: Session): readonly Pair[] | undefined => {
    if (seen.has(session)) return session === start ? [] : undefined
    seen.add(session)
    const { wait } = session
    if (wait === undefined || wait.ending !== undefined) return undefined
    for (const holder of holdersAgainst(wait)) {
      const pairs = from(holder)
      if (pairs !== undefined) return pairs
    }
    for (const ahead of waitsAheadOf(wait, orders)) {
      const pairs = from(ahead.session)
      if (pairs !== undefined) return [...pairs, { behind: wait, ahead }]
    }
    return undefined
  }
  return from(start)
}

/** The queues with these pairs reversed, and as few other changes as possible; undefined if the pairs contradict each other. */
const ordersWith = (reversed: readonly Pair[]): Orders | undefined => {
  const orders = new Map<Obstacle, readonly Wait[]>()
  for (const obstacle of new Set(reversed.map(({ ahead }) => ahead.obstacle))) {
    const left = [...(obstacle.waits ?? [])]
    const order: Wait[] = []
    while (left.length > 0) {
      const last = left.findLastIndex(
        (wait) => !reversed.some(({ behind, ahead }) => behind === wait && left.includes(ahead)),
      )
      if (last < 0) return undefined
      order.unshift(...left.splice(last, 1))
    }
    orders.set(obstacle, order)
  }
  return orders
}

/**
 * Orders in which neither `start` nor a session that is moved is in a cycle; undefined if there are none, which is a deadlock. So a session
 * outside of a cycle also finds one, if a session of that cycle is behind it in the same queue.
 */
export const ordersWithoutCycle = (
  start: Session,
  reversed: readonly Pair[] = [],
): Orders | undefined => {
  const orders = ordersWith(reversed)
  if (orders === undefined) return undefined
  const moved = reversed.flatMap(({ behind, ahead }) => [behind.session, ahead.session])
  const cycles = [...moved, start].map((session) => cycleThrough(session, orders))
  if (cycles.some((pairs) => pairs?.length === 0)) return undefined
  const pairs = cycles.findLast((cycle) => cycle !== undefined)
  if (pairs === undefined) return orders
  for (const pair of pairs) {
    const found = ordersWithoutCycle(start, [...reversed, pair])
    if (found !== undefined) return found
  }
  return undefined
}
