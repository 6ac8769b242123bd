/** Gives owners to permits that the servers only count, by the requests that changed the number. */

import type { Permit } from '#algorithms'
import type { Origin, RevokeCause } from '#sim'

/** Returns a function that takes each new number. `isWorking` says whether a hold relies on its permit. */
export const followCount = (isWorking: (hold: Origin) => boolean) => {
  const owners: Origin[] = []
  /** A server that restarts, or its replica, may have these again. */
  const lost: Origin[] = []
  let known = 0

  /** A request that has no permit to give back takes one that is left behind, or else the oldest. */
  const placeOfReturned = (by: Origin): number => {
    const own = owners.findIndex(({ hold }) => hold === by.hold)
    return own >= 0
      ? own
      : Math.max(
          0,
          owners.findIndex((one) => !isWorking(one)),
        )
  }

  return (count: number, cause: RevokeCause, by: Origin | undefined): readonly Permit[] => {
    for (; known < count; known++) {
      const owner = by ?? (cause === 'expired' ? undefined : lost.pop())
      if (owner !== undefined && owner.activity !== 'releasing') owners.push(owner)
    }
    for (; known > count; known--) {
      const gone = owners.splice(by === undefined ? -1 : placeOfReturned(by), 1)
      if (cause === 'lost') lost.push(...gone)
    }
    return owners.map((writer) => ({ id: writer.hold, writer }))
  }
}
