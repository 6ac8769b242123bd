// A renewed lease whose holder stops when it cannot renew. The edit waits for Redis to say so, which a holder that is cut off never hears.
import { defineAlgorithm, duration, monotonic, redisOwners, sleep, spawn, stop } from 'locksim'

const version = (givesUp, { ttlMs: defaultMs = 10_000, accepts } = {}) =>
  defineAlgorithm({
    name: 'gives-up',
    summary: 'a renewed lease',
    sources: [],
    claims: [],
    needs: { redis: 1 },
    parameters: { ttlMs: duration(defaultMs, 'lease') },
    ...(accepts && { accepts }),
    gives: () => ({ token: false, validity: false }),
    leaseMs: ({ ttlMs }) => ttlMs,
    holdMaxMs: () => Infinity,
    *acquire(me, { ttlMs }) {
      const [redis, owner] = [me.services.redis.primary, me.token()]
      let renewedMs = yield* monotonic()
      const stored = yield* redis.setIfAbsent(me.lock, owner, ttlMs)
      if (!stored.ok || !stored.value) return undefined
      function* renew() {
        for (;;) {
          yield* sleep(ttlMs / 5)
          const sentMs = yield* monotonic()
          const renewed = yield* redis.within(500).expireIfEquals(me.lock, owner, ttlMs)
          if (renewed.ok && renewed.value === 0) return yield* me.lost('the key is gone')
          if (renewed.ok) renewedMs = sentMs
          else if (givesUp && sentMs - renewedMs > ttlMs / 2) return yield* me.lost('no renewal')
        }
      }
      return { owner, renewal: yield* spawn('renewal', renew()) }
    },
    *release(me, { owner, renewal }) {
      yield* stop(renewal)
      const deleted = yield* me.services.redis.primary.deleteIfEquals(me.lock, owner)
      if (!deleted.ok) return 'unknown'
      return deleted.value === 1 ? 'ok' : 'not-held'
    },
    holders: ({ redis }, key) => redisOwners(redis, key),
  })

export const before = version(true)
export const after = version(false)
export const longerLease = version(false, { ttlMs: 11_000 })
export const acceptingBefore = version(true, { accepts: ['cut-off'] })
export const acceptingAfter = version(false, { accepts: ['cut-off'] })
