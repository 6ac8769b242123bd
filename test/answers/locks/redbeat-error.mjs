/** Celery RedBeat: an error while a scheduler asks for the lock is swallowed, and it schedules without the lock (sibson/redbeat#208, #238). */

import { defineAlgorithm, duration, redisOwners, sleep, spawn, stop } from 'locksim'

const scheduler = (name, isRepaired) =>
  defineAlgorithm({
    name,
    summary: `scheduler lock that is ${isRepaired ? 'not held' : 'taken as held'} after an error`,
    sources: ['sibson/redbeat#208'],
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
      if (!stored.ok) return isRepaired ? undefined : {}
      if (!stored.value) return undefined
      function* tick() {
        for (;;) {
          yield* sleep(loopMs)
          const extended = yield* primary.expireIfEquals(me.lock, value, ttlMs)
          if (extended.ok && extended.value === 0)
            return yield* me.lost('it cannot extend the lock')
        }
      }
      return { value, ticks: yield* spawn('tick', tick()) }
    },

    *release(me, { value, ticks }) {
      if (value === undefined) return 'not-held'
      yield* stop(ticks)
      const deleted = yield* me.services.redis.primary.deleteIfEquals(me.lock, value)
      if (!deleted.ok) return 'unknown'
      return deleted.value === 1 ? 'ok' : 'not-held'
    },

    holders: ({ redis }, lock) => redisOwners(redis, lock),
  })

export const published = scheduler('redbeat-error', false)
export const repaired = scheduler('redbeat-error-repaired', true)
