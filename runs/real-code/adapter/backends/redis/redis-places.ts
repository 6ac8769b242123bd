/** A key of Redis as the place of a lock. */

import { majorityOf, services } from '#sim'
import type { Origin } from '#sim'
import { redisMajorityOwners, redisOwners, redisQuorumOwners, redisWriterOf } from '#algorithms'
import type { LockPlace, BackendViews } from '../backend.ts'

type Servers = BackendViews['redis']

export type RedisEntry = NonNullable<ReturnType<Servers[number]['data']['granted']>>

export const fieldsOf = ({ value }: RedisEntry) =>
  typeof value === 'object' && 'fields' in value ? value.fields : []

const writerBesides =
  (others: readonly string[]) =>
  (entry: RedisEntry): Origin | undefined =>
    entry.origins?.[fieldsOf(entry).findIndex(({ field }) => !others.includes(field))]

/** Whether an endpoint is a directory of servers, such as Sentinel. */
export const isDirectory = (endpoint: string): boolean =>
  services.redis.wire?.(Number(endpoint.split(':').at(-1))).toDirectory === true

export const isSingle = (endpoints: readonly string[]): boolean =>
  endpoints.length <= 1 || endpoints.some(isDirectory)

/** The names of the keys on any of these servers. */
export const keysOn = (servers: Servers): readonly string[] => [
  ...new Set(servers.flatMap(({ data }) => data.names())),
]

/** Whether two keys differ only in their numbers, such as a date. */
export const isOfKind = (key: string, other: string): boolean =>
  key.replaceAll(/\d+/g, '0') === other.replaceAll(/\d+/g, '0')

/** Whether the value of a key is text, which identifies its holder. */
const isText = (servers: Servers, key: string): boolean =>
  servers.every(({ data }) => typeof (data.granted(key)?.value ?? '') === 'string')

/** The key that is a lock. */
interface LockKey {
  readonly key: string
  /** The field that is the lock, if the key is a hash with other fields. */
  readonly field?: string | undefined
  /** If the lock is a field with a TTL: the other fields of its hash. */
  readonly otherFields?: readonly string[] | undefined
  /** All endpoints of Redis. */
  readonly endpoints: readonly string[]
  /** Number of servers with the key, which come first. The code may use other servers, too, for example as a cache. */
  readonly voters: number
  /** Whether the name of the key changes over time: all keys that differ only in their numbers are the lock. */
  readonly hasManyKeys?: boolean
}

/** A key as the place of a lock. */
export const keyPlace = (lockKey: LockKey): LockPlace => {
  const { key, field, otherFields, endpoints, voters, hasManyKeys = false } = lockKey
  const isOne = isSingle(endpoints)
  const writerIn =
    field === undefined && otherFields ? writerBesides(otherFields) : redisWriterOf(field)
  const voterIn = isOne || otherFields ? writerIn : ({ origin }: RedisEntry) => origin
  const holdersOf = (redis: Servers, name: string): readonly Origin[] => {
    if (isOne) return redisOwners(redis, name, writerIn)
    const servers = voters < redis.length ? redis.slice(0, voters) : redis
    return isText(servers, name)
      ? redisMajorityOwners(servers, name)
      : redisQuorumOwners(servers, name, majorityOf(servers.length), voterIn)
  }
  const namesOn = (redis: Servers): readonly string[] =>
    hasManyKeys ? keysOn(redis).filter((name) => isOfKind(name, key)) : [key]
  const where = voters < endpoints.length ? ` on ${endpoints.slice(0, voters).join(', ')}` : ''
  return {
    service: 'redis',
    name: key,
    text: `${otherFields ? 'a field of ' : ''}the key "${key}"${where}`,
    holders: ({ redis }) =>
      hasManyKeys
        ? namesOn(redis).flatMap((name) => holdersOf(redis, name))
        : holdersOf(redis, key),
    writers: ({ redis }) =>
      namesOn(redis)
        .flatMap((name) => redis.flatMap(({ data }) => data.peek(name) ?? []))
        .flatMap((entry) => voterIn(entry) ?? []),
    exists: ({ redis }) =>
      redis.some(({ data }) => {
        const entry = data.granted(key)
        return entry !== undefined && (otherFields === undefined || writerIn(entry) !== undefined)
      }),
    stored: ({ redis }) =>
      namesOn(redis).flatMap((name) =>
        redis.flatMap(({ data }) => {
          const entry = data.granted(name)
          const writer = entry && writerIn(entry)
          return entry === undefined || writer === undefined ? [] : { key: name, entry, writer }
        }),
      ),
    ...(hasManyKeys ? {} : { widened: () => keyPlace({ ...lockKey, hasManyKeys: true }) }),
  }
}
