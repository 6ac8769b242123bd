/** Who holds a Consul lock according to the servers' data: the owner of the session that has the key. */

import type { Origin, ServerView, ServiceViews } from '#sim'

const NOBODY: readonly Origin[] = []

/**
 * The owner of the session that has the key. Committed data are on the disks of a majority, so the server that has
 * applied most is up to date, even while it is down.
 */
export const sessionOwner = (
  servers: readonly ServerView<ServiceViews['consul']>[],
  key: string,
): readonly Origin[] => {
  let newest: ServiceViews['consul'] | undefined
  for (const { data } of servers) {
    if (newest === undefined || data.applied() > newest.applied()) newest = data
  }
  const pair = newest?.pair(key)
  return pair?.origin === undefined || pair.session === '' ? NOBODY : [pair.origin]
}
