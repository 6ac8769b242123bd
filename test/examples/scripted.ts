/** An example of docs/guides/write-a-model.md: one script acquires the lock and creates its fencing token, another releases the lock. */

import { defineAlgorithm, duration, redisOwners } from 'locksim'

const ACQUIRE = `
  if redis.call('set', KEYS[1], ARGV[1], 'nx', 'px', ARGV[2]) then
    return redis.call('incr', KEYS[2])
  end
  return false`

const RELEASE = `
  if redis.call('get', KEYS[1]) == ARGV[1] then
    return redis.call('del', KEYS[1])
  end
  return 0`

export const scripted = defineAlgorithm({
  name: 'scripted',
  summary: 'one Redis key with a time to live; one script acquires it and creates the token',
  sources: ['our service'],
  claims: [{ guarantee: 'fencing', from: 'our service' }],
  needs: { redis: 1 },
  parameters: { ttlMs: duration(10_000, 'TTL of the key') },
  gives: () => ({ token: true, validity: false }),
  leaseMs: ({ ttlMs }) => ttlMs,

  *acquire(me, { ttlMs }) {
    const value = me.token()
    const keys = [me.lock, `${me.lock}:token`]
    const counted = yield* me.services.redis.primary.eval(ACQUIRE, keys, [value, ttlMs])
    // Client libraries return null for `false`.
    if (!counted.ok || typeof counted.value !== 'number') return undefined
    return { value, token: counted.value }
  },

  *release(me, { value }) {
    const deleted = yield* me.services.redis.primary.eval(RELEASE, [me.lock], [value])
    if (!deleted.ok) return deleted.why === 'refused' ? 'not-held' : 'unknown'
    return deleted.value === 1 ? 'ok' : 'not-held'
  },

  holders: ({ redis }, lock) => redisOwners(redis, lock),
})
