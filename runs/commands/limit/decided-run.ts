/** Tells when the rest of a run can no longer change whether `exclusion/effect` is violated. */

import type { FactEvent } from '#sim'

/**
 * A condition for `until`, in a run in which each client reads and writes the store in one round. A violation needs an operation of one client
 * between two of another. So none can follow if only one client is not done, and no other has used the store since that one began to.
 */
export const untilDecided = (clients: number): ((fact: FactEvent) => boolean) => {
  const done = new Set<string>()
  const interrupted = new Set<string>()
  let latest: string | undefined
  return (fact) => {
    if (fact.kind === 'store-read' || fact.kind === 'store-written') {
      if (latest !== undefined && latest !== fact.client) interrupted.add(latest)
      latest = fact.client
    }
    if (fact.kind !== 'write-acknowledged' && fact.kind !== 'finished') return false
    done.add(fact.node)
    return done.size >= clients - 1 && [...interrupted].every((client) => done.has(client))
  }
}
