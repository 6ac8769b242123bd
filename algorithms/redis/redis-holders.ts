/** Who holds a Redis lock according to the servers' data. */

import { majorityOf } from '#sim'
import type { Origin, ServerView, ServiceViews } from '#sim'

type Servers = readonly ServerView<ServiceViews['redis']>[]

type Entry = NonNullable<ReturnType<Servers[number]['data']['granted']>>

const lastWriter = ({ origin }: Entry): Origin => origin

/**
 * For real code, where only the key is known: who wrote this field of a hash, or the first element. Waiting clients
 * and counters of attempts come after it.
 */
export const writerOf =
  (field: string | undefined) =>
  ({ value, origin, origins = [] }: Entry): Origin | undefined => {
    if (field === undefined) return origins[0] ?? origin
    const isHash = typeof value === 'object' && 'type' in value && value.type === 'hash'
    return isHash ? origins[value.fields.findIndex((each) => each.field === field)] : undefined
  }

/**
 * The owner of a key on each master that is up. There is one master, unless a failover has made a second one. A
 * replica's copy grants nothing as long as no client is sent there to lock.
 */
export const ownersOf = (
  servers: Servers,
  key: string,
  ownerOf: (entry: Entry) => Origin | undefined = lastWriter,
): readonly Origin[] => {
  const owners: Origin[] = []
  for (const { up, data } of servers) {
    const entry = up ? data.granted(key) : undefined
    const origin = entry && ownerOf(entry)
    if (origin === undefined || owners.some(({ hold }) => hold === origin.hold)) continue
    owners.push(origin)
  }
  return owners
}

/**
 * Who owns the key on a majority of all servers; servers that are down do not count. A key that an earlier attempt
 * left behind has another value and does not count either, although it belongs to the same hold.
 */
export const majorityOwners = (servers: Servers, key: string): readonly Origin[] =>
  ownersOfVotes(servers, key, majorityOf(servers.length))

/** Like `majorityOwners`, for a quorum that is not a majority. */
export const ownersOfVotes = (servers: Servers, key: string, quorum: number): readonly Origin[] => {
  // A client with a quorum has the key on one of the first N + 1 − quorum servers. This runs at
  // every change of every server, so it counts in place instead of building a table of votes.
  for (let candidate = 0; candidate <= servers.length - quorum; candidate++) {
    const entry = entryOn(servers[candidate], key)
    if (entry === undefined) continue
    let votes = 1
    let left = servers.length - candidate - 1
    for (; votes < quorum && votes + left >= quorum; left--) {
      const vote = entryOn(servers[servers.length - left], key)
      if (vote?.value === entry.value && vote.origin.hold === entry.origin.hold) votes++
    }
    if (votes >= quorum) return [entry.origin]
  }
  return NOBODY
}

const NOBODY: readonly Origin[] = []

const entryOn = (server: Servers[number] | undefined, key: string) =>
  server?.up === true ? server.data.granted(key) : undefined

/**
 * Holds that have the key on at least `quorum` of all servers; servers that are down do not count. For keys whose
 * value differs between the servers, or is not a plain text.
 */
export const quorumOwners = (
  servers: Servers,
  key: string,
  quorum: number,
  ownerOf: (entry: Entry) => Origin | undefined = lastWriter,
): readonly Origin[] => {
  const ownerOn = (index: number): Origin | undefined => {
    const entry = entryOn(servers[index], key)
    return entry && ownerOf(entry)
  }
  const owners: Origin[] = []
  for (let candidate = 0; candidate <= servers.length - quorum; candidate++) {
    const origin = ownerOn(candidate)
    if (origin === undefined || owners.some(({ hold }) => hold === origin.hold)) continue
    let votes = 1
    for (let other = candidate + 1; other < servers.length; other++) {
      if (ownerOn(other)?.hold === origin.hold) votes++
    }
    if (votes >= quorum) owners.push(origin)
  }
  return owners.length === 0 ? NOBODY : owners
}
