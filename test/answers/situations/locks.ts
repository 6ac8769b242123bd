/** Small locks with one mistake each, for situations that no built-in lock can show. */

import { defineAlgorithm } from '#algorithms'
import type { Algorithm, Client, Grant } from '#algorithms'
import { sleep, spawn } from '#sim'
import type { Process } from '#sim'
import { LEASE_MS } from './situation.ts'

interface KeyGrant extends Grant {
  readonly value: string
}
type Me = Client<{ redis: 1 }, undefined>
type KeyLock = Algorithm<{ redis: 1 }, Record<never, never>, undefined, KeyGrant>

function* setKey(me: Me, ttlMs?: number): Process<KeyGrant | undefined> {
  const value = me.token()
  const stored = yield* me.services.redis.primary.setIfAbsent(me.lock, value, ttlMs)
  return stored.ok && stored.value ? { value } : undefined
}

/** A correct lease on one Redis key, except for `changes`. It documents no guarantee. */
const keyLock = (name: string, changes: Partial<KeyLock>): KeyLock =>
  defineAlgorithm({
    name,
    summary: name,
    sources: [],
    claims: [],
    needs: { redis: 1 },
    parameters: {},
    gives: () => ({ token: false, validity: false }),
    leaseMs: () => LEASE_MS,
    acquire: (me) => setKey(me, LEASE_MS),
    *release(me, { value }) {
      const deleted = yield* me.services.redis.primary.deleteIfEquals(me.lock, value)
      return deleted.ok && deleted.value === 1 ? 'ok' : 'unknown'
    },
    holders: ({ redis }, lock) =>
      redis.flatMap(({ up, data }) => (up ? (data.granted(lock)?.origin ?? []) : [])),
    ...changes,
  })

function* forget(): Process<'ok'> {
  return 'ok'
}

/** With a background task that runs until its process ends, unless it ends by itself. */
const withTask = (name: string, task: (me: Me, value: string) => Process): KeyLock =>
  keyLock(name, {
    *acquire(me) {
      const held = yield* setKey(me, LEASE_MS)
      if (held !== undefined) yield* spawn('background', task(me, held.value))
      return held
    },
  })

/** Checks its key every second, and cleans up after another client got the lock. */
const cleaner = (name: string, cleanUp: (me: Me, value: string) => Process<unknown>): KeyLock =>
  withTask(name, function* (me, value) {
    for (;;) {
      yield* sleep(1_000)
      const found = yield* me.services.redis.primary.get(me.lock)
      if (!found.ok || found.value === null || found.value === value) continue
      yield* cleanUp(me, value)
      return
    }
  })

/** Renews every 3 s, forever. */
const renewer = (name: string, renew: (me: Me, value: string) => Process<unknown>): KeyLock =>
  withTask(name, function* (me, value) {
    for (;;) {
      yield* sleep(3_000)
      yield* renew(me, value)
    }
  })

export const withoutTimeToLive = keyLock('key-without-ttl', { acquire: (me) => setKey(me) })
export const neverFreed = keyLock('key-never-freed', {
  acquire: (me) => setKey(me),
  release: forget,
})
export const freedByItsLeaseOnly = keyLock('key-left-to-its-lease', { release: forget })
export const refusingAll = keyLock('key-refused', {
  *acquire() {
    return undefined
  },
})
export const refusingClient2 = keyLock('key-for-client-1', {
  *acquire(me) {
    return me.name === 'client-2' ? undefined : yield* setKey(me, LEASE_MS)
  },
})
export const overwriting = keyLock('key-overwritten', {
  *acquire(me) {
    const value = me.token()
    const stored = yield* me.services.redis.primary.set(me.lock, value, { pxMs: LEASE_MS })
    return stored.ok ? { value } : undefined
  },
})
export const refusingItsHolder = keyLock('key-called-reentrant', {
  gives: () => ({ token: false, validity: false, reentry: true }),
})

export const deletesAnyKey = cleaner('cleaner-of-any-key', function* (me) {
  yield* me.services.redis.primary.del(me.lock)
})
export const deletesOwnKey = cleaner('cleaner-of-own-key', function* (me, value) {
  yield* me.services.redis.primary.deleteIfEquals(me.lock, value)
})
export const renewsAnyKey = renewer('renewer-of-any-key', function* (me) {
  yield* me.services.redis.primary.pexpire(me.lock, LEASE_MS)
})
export const renewsOwnKey = renewer('renewer-of-own-key', function* (me, value) {
  yield* me.services.redis.primary.expireIfEquals(me.lock, value, LEASE_MS)
})

export const deletesKeyWhenRefused = keyLock('key-deleted-when-refused', {
  *acquire(me) {
    const held = yield* setKey(me, LEASE_MS)
    if (held === undefined) yield* me.services.redis.primary.del(me.lock)
    return held
  },
})
export const deletesRenewedKeyWhenRefused = keyLock('renewed-key-deleted-when-refused', {
  *acquire(me, parameters) {
    const held = yield* renewsOwnKey.acquire(me, parameters)
    if (held === undefined) yield* me.services.redis.primary.del(me.lock)
    return held
  },
})
