/** Who holds a lock of Hazelcast's CP Subsystem according to the members' data. */

import type { Origin, ServerView, ServiceViews } from '#sim'

type Members = readonly ServerView<ServiceViews['hazelcast']>[]
type View = ServiceViews['hazelcast']

/** The data of the member that has applied most. */
export const newestOf = (members: Members): View | undefined => {
  let newest: View | undefined
  for (const { data } of members) {
    if (newest === undefined || data.applied() > newest.applied()) newest = data
  }
  return newest
}

/** The client that has acquired the lock. */
export const lockOwner = (members: Members, lock: string): readonly Origin[] => {
  const owner = newestOf(members)?.owner(lock)
  return owner === undefined ? [] : [owner.origin]
}
