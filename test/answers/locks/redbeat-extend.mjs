/** Celery RedBeat: PEXPIRE extends the lock without a look at its owner, so a scheduler that has lost it goes on for ever (sibson/redbeat#127). */

import { defineAlgorithm, duration, redisOwners, sleep, spawn, stop } from 'locksim'

const scheduler = (name, isRepaired) =>
  defineAlgorithm({
    name,
    summary: `scheduler lock, extended by ${isRepaired ? 'its owner only' : 'any client that once had it'}`,
    sources: ['sibson/redbeat#127'],
    claims: [],
    needs: { redis: 1 },
    parameters: {
      ttlMs: duration(25_000, 'lock timeout, five loops'),
      loopMs: duration(5_000, 'how often the scheduler wakes up'),
    },
    gives: () => ({ token: false, validity: false }),
    leaseMs: ({ ttlMs }) => ttlMs,
    holdMaxMs: () => Infinity,

    *acquire(me, { ttlMs, loopMs }) {
      const { primary } = me.services.redis
      const value = me.token()
      const stored = yield* primary.setIfAbsent(me.lock, value, ttlMs)
      if (!stored.ok || !stored.value) return undefined
      function* tick() {
        for (;;) {
          yield* sleep(loopMs)
          const extended = isRepaired
            ? yield* primary.expireIfEquals(me.lock, value, ttlMs)
            : yield* primary.pexpire(me.lock, ttlMs)
          if (extended.ok && extended.value === 0)
            return yield* me.lost('it cannot extend the lock')
        }
      }
      return { value, ticks: yield* spawn('tick', tick()) }
    },

    *release(me, { value, ticks }) {
      yield* stop(ticks)
      const deleted = yield* me.services.redis.primary.deleteIfEquals(me.lock, value)
      if (!deleted.ok) return 'unknown'
      return deleted.value === 1 ? 'ok' : 'not-held'
    },

    holders: ({ redis }, lock) => redisOwners(redis, lock),
  })

export const published = scheduler('redbeat-extend', false)
export const repaired = scheduler('redbeat-extend-repaired', true)
