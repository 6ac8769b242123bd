/** Until when each hold would last without another renewal. */

import type { TraceEvent } from '#sim'

/** A lease, from its beginning or last renewal. */
export interface Lease {
  readonly atMs: number
  /** When it would end without another renewal. */
  readonly untilMs: number
}

/** Servers answer one after the other. A smaller change than this part of a lease is not a renewal. */
const CHANGE_MIN = 0.01

/** Adds a lease, unless it ends at about the same time as the one before. */
const note = (leases: Lease[], lease: Lease): void => {
  const before = leases.at(-1)
  const length = lease.untilMs - lease.atMs
  const isSame =
    before !== undefined && Math.abs(lease.untilMs - before.untilMs) <= CHANGE_MIN * length
  if (!isSame && length > 0) leases.push(lease)
}

/**
 * The leases of each hold: as the servers state them, or from its requests if only the clients know them. A lock on several servers ends
 * when the grants of as many are left as it takes to hold it.
 */
export const leasesByHold = (
  events: readonly TraceEvent[],
  leaseMs: number | null,
): ReadonlyMap<string, readonly Lease[]> => {
  const leases = new Map<string, Lease[]>()
  const ends = new Map<string, Map<string, number>>()
  /** How many servers had granted the lock when the hold began. */
  const needed = new Map<string, number>()
  const isStated = events.some(
    (event) => event.kind === 'server-granted' && event.untilMs !== undefined,
  )
  const update = (hold: string, atMs: number): void => {
    const count = needed.get(hold)
    const known = leases.get(hold)
    if (count === undefined || known === undefined) return
    const sorted = [...(ends.get(hold)?.values() ?? [])].sort((one, other) => other - one)
    const untilMs = sorted[Math.min(count, sorted.length) - 1]
    if (untilMs !== undefined && Number.isFinite(untilMs)) note(known, { atMs, untilMs })
  }
  for (const event of events) {
    const { atMs, node } = event
    switch (event.kind) {
      case 'server-granted': {
        const own = ends.get(event.hold) ?? new Map<string, number>()
        ends.set(event.hold, own)
        if (event.untilMs !== undefined) own.set(node, event.untilMs)
        update(event.hold, atMs)
        break
      }
      case 'server-revoked':
        ends.get(event.hold)?.delete(node)
        break
      case 'service-granted':
      case 'service-renewed': {
        const known = leases.get(event.hold) ?? []
        leases.set(event.hold, known)
        if (isStated) {
          if (!needed.has(event.hold)) needed.set(event.hold, ends.get(event.hold)?.size ?? 1)
          update(event.hold, atMs)
        } else if (leaseMs !== null) note(known, { atMs, untilMs: atMs + leaseMs })
        break
      }
      default:
    }
  }
  return leases
}
