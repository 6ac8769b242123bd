/** Whether a client relied on a grant whose holder is only guessed. */

import type { FactEvent, FactOf } from '#sim'

/**
 * Whether the client was working under the grant when a request changed it, or was then told that
 * it has the lock, although the servers had no grant left that could be its own.
 */
export const isReliedOn = (
  history: readonly FactEvent[],
  change: FactOf<'service-revoked' | 'service-prolonged'>,
): boolean => {
  const standing = new Set<string>()
  /** The hold under which each client works. */
  const working = new Map<string, string>()
  let isPast = false
  for (const event of history) {
    if (event === change) {
      const hold = working.get(change.client)
      // A listener or a timer that an earlier hold has set up may write for a later one.
      if (hold !== undefined) return hold === change.hold || !standing.has(hold)
      if (change.kind === 'service-prolonged') return false
      isPast = true
    }
    switch (event.kind) {
      case 'service-granted':
        if (isPast && event.hold === change.hold) return false
        standing.add(event.hold)
        break
      case 'service-revoked':
        standing.delete(event.hold)
        break
      case 'granted':
        if (isPast && event.hold === change.hold)
          return [...standing].every((hold) => [...working.values()].includes(hold))
        working.set(event.node, event.hold)
        break
      case 'releasing':
      case 'lost':
        if (working.get(event.node) === event.hold) working.delete(event.node)
        break
      case 'crashed':
        working.delete(event.node)
        break
      default:
    }
  }
  return false
}
