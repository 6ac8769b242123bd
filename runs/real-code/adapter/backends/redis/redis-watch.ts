/** Finds the keys of Redis that may be the lock, in a run without faults. */

import { SimulationError } from '#sim'
import type { Declared } from '../../module-exports.ts'
import type { RealLock } from '../../real-lock.ts'
import type { CandidateWatch, Endpoints, FoundPlace, BackendViews } from '../backend.ts'
import { watchFields } from './expiring-fields.ts'
import { redisPermitSources } from './redis-permits.ts'
import type { HeldKey } from './redis-permits.ts'
import { isDirectory, isSingle, keyPlace, keysOn } from './redis-places.ts'
import type { RedisEntry } from './redis-places.ts'

/** When a key expires on a server, and its TTL when this was set. */
interface Lease {
  readonly expiresAtMs: number
  readonly leaseMs: number
}

export const watchRedis = ({ form }: RealLock, { field }: Declared): CandidateWatch => {
  /** By key and server. It has the servers that had the key at any time: a majority may grant a lock before the others have replied. */
  const made = new Map<string, Map<number, Lease>>()
  let servers: BackendViews['redis'] = []
  /** Keys that existed when `acquire` had returned, each with its last lease. */
  let held: readonly HeldKey[] = []
  /** Keys that existed after the release, with their entries on all servers. */
  let left = new Map<string, readonly RedisEntry[]>()
  const fields = watchFields(field)
  /** For a queue, whose worker may have its next job when the release ends: keys that were gone for a moment. */
  const gone = new Set<string>()
  let atGrant = new Map<string, string>()
  /** Keys whose value changed while the lock was held. */
  let changed: readonly string[] = []
  const valueOf = (name: string): string =>
    JSON.stringify(servers.map(({ data }) => data.peek(name)?.value))

  const entriesOf = (name: string): readonly RedisEntry[] =>
    servers.flatMap(({ data }) => data.granted(name) ?? [])

  /** A field with a TTL ends with its key at the latest. */
  const withField = (key: HeldKey) => {
    const lock = fields.lockIn(key.name, key.entry, left.get(key.name) ?? [])
    const leaseMs = Math.min(key.leaseMs, lock?.leaseMs ?? Infinity)
    return { ...key, isLeft: left.has(key.name), ...lock, leaseMs }
  }

  const found = (
    { name: key, leaseMs, otherFields }: ReturnType<typeof withField>,
    all: Endpoints,
  ): FoundPlace => {
    const voters = all.redis.some(isDirectory)
      ? all.redis
      : all.redis.filter((_, index) => made.get(key)?.has(index))
    const endpoints = [...new Set([...voters, ...all.redis])]
    const place = keyPlace({ key, field, otherFields, endpoints, voters: voters.length })
    return { place, leaseMs, ttlMs: leaseMs, endpoints: { ...all, redis: endpoints } }
  }

  return {
    look({ redis }, nowMs) {
      servers = redis
      if (form.isHandedOut === true) {
        for (const { name } of held) if (!keysOn(redis).includes(name)) gone.add(name)
      }
      for (const [index, { data }] of redis.entries()) {
        for (const name of data.names()) {
          const leases = made.get(name) ?? new Map<number, Lease>()
          made.set(name, leases)
          const entry = data.peek(name) as RedisEntry
          fields.look(name, entry, nowMs)
          const { expiresAtMs } = entry
          // Some locks create the key first, and set its TTL with a second command.
          if (leases.get(index)?.expiresAtMs === expiresAtMs) continue
          leases.set(index, { expiresAtMs, leaseMs: expiresAtMs - Math.floor(nowMs) })
        }
      }
    },
    see({ kind, atMs }) {
      if (kind === 'granted') {
        atGrant = new Map(keysOn(servers).map((name) => [name, valueOf(name)]))
        held = keysOn(servers).flatMap((name) => {
          const leases = [...(made.get(name)?.values() ?? [])]
          const leaseMs = Math.max(...leases.map((lease) => lease.leaseMs))
          const [entry] = entriesOf(name)
          return entry ? { name, entry, leaseMs, grantedMs: atMs } : []
        })
      } else if (kind === 'releasing') {
        changed = [...atGrant.keys(), ...keysOn(servers)].filter(
          (name) => atGrant.get(name) !== valueOf(name),
        )
      } else if (kind === 'released') {
        const names = keysOn(servers).filter((name) => !gone.has(name))
        left = new Map(names.map((name) => [name, entriesOf(name)]))
      }
    },
    candidates: (endpoints) =>
      held.map(withField).map((key) => ({
        name: key.name,
        isLeft: key.isLeft,
        isNamedLock: key.name.endsWith(':lock'),
        expires: Number.isFinite(key.leaseMs),
        choose: () => found(key, endpoints),
      })),
    permitSources({ endpoints }) {
      if (!isSingle(endpoints.redis) && held.some(({ name }) => made.get(name)?.size !== 1))
        throw new SimulationError('a semaphore on several independent servers is not supported')
      return redisPermitSources(held.map(withField))
    },
    changesBesides: (place) => ({ changesRedis: changed.some((name) => name !== place.name) }),
  }
}
