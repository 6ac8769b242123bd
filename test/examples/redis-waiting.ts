/** One Redis key. Clients wait while it is taken, and check it again after they got a token. */

import { defineAlgorithm, duration, monotonic, redisOwners, sleep } from 'locksim'

/** SET NX PX acquires the lock, INCR creates the token, GET checks the key again, compare-and-delete releases the lock. */
export const redisWaiting = defineAlgorithm({
  name: 'redis-waiting',
  summary: 'one Redis key with a TTL, and a fencing token from a counter; clients wait for it',
  sources: ['docs/project/adding-a-lock.md'],
  steps: [
    'Acquire: SET lock value NX PX ttl with a random value; while the key exists, sleep and try again.',
    'INCR a second key: the fencing token.',
    'GET the lock. If the value has changed, the lease expired before INCR: begin again.',
    'Release: a script deletes the key if it still has this value.',
  ],
  useWhen:
    'When you have one Redis server that keeps its data, and the resource checks tokens. Not when the server may lose the counter.',
  claims: [
    { guarantee: 'fencing', from: 'its documentation' },
    { guarantee: 'ownership', from: 'its documentation' },
    { guarantee: 'deadlock-freedom', from: 'its documentation' },
  ],
  needs: { redis: 1 },
  scales: 'redis',
  parameters: {
    ttlMs: duration(10_000, 'TTL of the key'),
    pollMs: duration(100, 'how long a waiting client sleeps'),
    patienceMs: duration(30_000, 'how long acquire waits before it gives up'),
  },
  gives: () => ({ token: true, validity: false }),
  fencing: () => 'all',
  leaseMs: ({ ttlMs }) => ttlMs,

  *acquire(me, { ttlMs, pollMs, patienceMs }) {
    const { primary } = me.services.redis
    const giveUpAtMs = (yield* monotonic()) + patienceMs
    while ((yield* monotonic()) < giveUpAtMs) {
      const value = me.token()
      const stored = yield* primary.setIfAbsent(me.lock, value, ttlMs)
      if (stored.ok && stored.value) {
        const counted = yield* primary.incr(`${me.lock}:token`)
        const found = yield* primary.get(me.lock)
        if (counted.ok && found.ok && found.value === value) {
          return { value, token: counted.value }
        }
      }
      yield* sleep(pollMs + me.jitterMs(pollMs))
    }
    return undefined
  },

  *release(me, { value }) {
    const deleted = yield* me.services.redis.primary.deleteIfEquals(me.lock, value)
    if (!deleted.ok) return deleted.why === 'refused' ? 'not-held' : 'unknown'
    return deleted.value === 1 ? 'ok' : 'not-held'
  },

  holders: ({ redis }, lock) => redisOwners(redis, lock),
})
