/** Short functions for the faults of the table. */

import type { AnyFaultPlan, FactKind } from '#sim'

type At = AnyFaultPlan['at']
type Message = Extract<AnyFaultPlan, { kind: 'message' }>

/** The moment of an event of a node, or some time later: `after('client-1 granted', 500)`. */
export const after = (sighting: `${string} ${FactKind}`, afterMs = 0): At => {
  const [node = '', event] = sighting.split(' ')
  return { node, event: event as FactKind, afterMs }
}

/** Between the read and the write of the first holder, which are at least a second apart. */
export const IN_SECTION = after('client-1 read-returned', 500)

/** The process is paused, and its clocks continue. */
export const pause = (node: string, at: At, forMs: number): AnyFaultPlan => ({
  kind: 'pause',
  node,
  at,
  forMs,
})

/** The machine sleeps, and its monotonic clock stops. */
export const suspend = (node: string, at: At, forMs: number): AnyFaultPlan => ({
  kind: 'suspend',
  node,
  at,
  forMs,
})

/** The process crashes, by default for good. */
export const crash = (
  node: string,
  at: At,
  how: { forMs?: number; silent?: boolean; losesDisk?: boolean } = {},
): AnyFaultPlan => ({ kind: 'crash', node, at, ...how })

/** Two groups cannot reach each other. */
export const cut = (
  one: readonly string[],
  other: readonly string[],
  at: At,
  how: { forMs?: number; oneWay?: boolean; hold?: boolean } = {},
): AnyFaultPlan => ({ kind: 'partition', groups: [[...one], [...other]], at, ...how })

/** Affects the first such message from one node to another: `message('delay', 'client-1 write store', 5_000)`. */
export const message = (
  action: Message['action'],
  route: `${string} ${string} ${string}`,
  byMs?: number,
): AnyFaultPlan => {
  const [from = '', operation = '', to = ''] = route.split(' ')
  return {
    kind: 'message',
    from,
    to,
    operation,
    action,
    at: 0,
    ...(byMs === undefined ? {} : { byMs }),
  }
}

/** A wall clock is set. */
export const setClock = (node: string, at: At, jumpMs: number): AnyFaultPlan => ({
  kind: 'clock',
  node,
  at,
  jumpMs,
})

/** A replica is promoted. */
export const failover = (
  to: string,
  at: At,
  how: { clients?: string[]; demote?: boolean } = {},
): AnyFaultPlan => ({ kind: 'failover', to, at, ...how })
