/** Correct: a record with the time of the server, which any attempt removes by compare-and-delete once it is stale. */

import { defineAlgorithm, redisOwners } from 'locksim'

const TAKE = `local now = redis.call('time')[1] local old = redis.call('get', KEYS[1])
  if old then return { old, now - string.match(old, '|(.*)') } end
  redis.call('set', KEYS[1], ARGV[1] .. '|' .. now) return { ARGV[1] .. '|' .. now, -1 }`

export const removesStale = defineAlgorithm({
  name: 'removes-stale',
  summary: 'a record that others remove when it is stale',
  sources: ['lock files'],
  claims: [],
  needs: { redis: 1 },
  parameters: {},
  gives: () => ({ token: false, validity: false }),
  leaseMs: () => 10_000,
  holders: ({ redis }, lock) => redisOwners(redis, lock),
  *acquire(me) {
    const { primary } = me.services.redis
    const reply = yield* primary.eval<[string, number]>(TAKE, [me.lock], [me.token()])
    if (!reply.ok) return undefined
    const [record, ageSeconds] = reply.value
    if (ageSeconds > 10) yield* primary.deleteIfEquals(me.lock, record)
    return ageSeconds < 0 ? { record } : undefined
  },
  *release(me, { record }) {
    const reply = yield* me.services.redis.primary.deleteIfEquals(me.lock, record)
    return reply.ok ? 'ok' : 'unknown'
  },
})
