/** Who holds a ZooKeeper lock according to the servers' data, and who waits for it. */

import type { Origin, ServerView, ServiceViews } from '#sim'

type Servers = readonly ServerView<ServiceViews['zookeeper']>[]

/** Compares the names of two nodes: below 0 if `one` comes first. */
export type Order = (one: string, other: string) => number

/** The directory of a lock. Each child belongs to the holder or to a waiting client. */
export const directoryOf = (lock: string): string => `/locks-${lock}`

/** Accepts all nodes of a directory. */
export const everyNode = (): boolean => true

/** Sequence number at the end of a node's name: ten digits, or a sign and more once it has overflowed. */
const sequenceOf = (name: string): number => Number(/[-_](-?\d{9,10})$/.exec(name)?.[1] ?? NaN)

/** By sequence number. After an overflow of the 32-bit counter, the newest node is the lowest. */
export const byNumber: Order = (one, other) => sequenceOf(one) - sequenceOf(other)

/**
 * By sequence number on a circle of 2^32 (RFC 1982): correct as long as there are fewer than 2^31 numbers in
 * between.
 */
export const byNumberOnCircle: Order = (one, other) => (sequenceOf(one) - sequenceOf(other)) | 0

/** By the text of the names, like `Collections.sort`. */
export const byText: Order = (one, other) => (one < other ? -1 : Number(one > other))

/**
 * The server that has applied most. Committed data are on the disks of a majority, so it is up to date even while
 * it is down.
 */
const newestOf = (servers: Servers): Servers[number] | undefined => {
  let newest: Servers[number] | undefined
  for (const server of servers) {
    if (newest === undefined || server.data.zxid() > newest.data.zxid()) newest = server
  }
  return newest
}

/** The nodes of a directory, each with the origin of the request that created it. */
export const childrenOf = (
  servers: Servers,
  directory: string,
): ReturnType<Servers[number]['data']['children']> =>
  newestOf(servers)?.data.children(directory) ?? []

/** The owner of the first node of a directory: by default the one with the lowest sequence number. */
export const lowestOwner = (
  servers: Servers,
  directory: string,
  wanted: (name: string) => boolean = everyNode,
  order: Order = byNumber,
): readonly Origin[] => {
  let lowest: { readonly name: string; readonly origin: Origin | undefined } | undefined
  for (const child of childrenOf(servers, directory)) {
    if (!wanted(child.name)) continue
    if (lowest === undefined || order(child.name, lowest.name) < 0) lowest = child
  }
  return lowest?.origin === undefined ? [] : [lowest.origin]
}

/** The owners of all nodes of a directory, or of those that `wanted` accepts: the queue, including the holder. */
export const ownersOf = (
  servers: Servers,
  directory: string,
  wanted: (name: string) => boolean = everyNode,
): readonly Origin[] => {
  const owners: Origin[] = []
  for (const { name, origin } of childrenOf(servers, directory)) {
    if (origin !== undefined && wanted(name)) owners.push(origin)
  }
  return owners
}

/** When a client has joined the queue of a lock with sequential nodes. */
export const SEQUENTIAL_NODE = 'the transaction that creates the sequential node is committed'
