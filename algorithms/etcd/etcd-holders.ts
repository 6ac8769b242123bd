/** Who holds an etcd lock according to the servers' data: the owner of the oldest key under its prefix. */

import type { Origin, ServerView, ServiceViews } from '#sim'

type Servers = readonly ServerView<ServiceViews['etcd']>[]
type View = ServiceViews['etcd']

/**
 * The data of the server that has applied most. Committed data are on the disks of a majority, so it is up to date
 * even while it is down.
 */
export const newestOf = (servers: Servers): View | undefined => {
  let newest: View | undefined
  for (const { data } of servers) {
    if (newest === undefined || data.applied() > newest.applied()) newest = data
  }
  return newest
}

/** The owners of all keys under the prefix. */
export const ownersUnder = (servers: Servers, prefix: string): readonly Origin[] => {
  const owners: Origin[] = []
  for (const { origin } of newestOf(servers)?.keys(prefix) ?? []) {
    if (origin !== undefined) owners.push(origin)
  }
  return owners
}

/** The owner of the oldest key under the prefix. */
export const firstOwner = (servers: Servers, prefix: string): readonly Origin[] => {
  let first: ReturnType<View['keys']>[number] | undefined
  for (const stored of newestOf(servers)?.keys(prefix) ?? []) {
    if (first === undefined || stored.kv.createRevision < first.kv.createRevision) first = stored
  }
  return first?.origin === undefined ? [] : [first.origin]
}
