// A renewed lease with an old defect: a waiter that runs out of patience hangs. No run makes it wait that long until the patience is tuned.
import { defineAlgorithm, duration, redisOwners, sleep, spawn, stop } from 'locksim'

const [TTL_MS, POLL_MS, FOR_EVER_MS] = [10_000, 1_000, 1e9]

export const stopsAsking = defineAlgorithm({
  name: 'stops-asking',
  summary: 'a renewed lease',
  sources: [],
  claims: [],
  needs: { redis: 1 },
  parameters: { patienceMs: duration(150_000, 'how long a waiter polls') },
  gives: () => ({ token: false, validity: false }),
  leaseMs: () => TTL_MS,
  holdMaxMs: () => Infinity,
  *acquire(me, { patienceMs }) {
    const [redis, owner] = [me.services.redis.primary, me.token()]
    for (let waitedMs = 0; ; waitedMs += POLL_MS) {
      const stored = yield* redis.setIfAbsent(me.lock, owner, TTL_MS)
      if (!stored.ok) return undefined
      if (stored.value) break
      yield* sleep(waitedMs < patienceMs ? POLL_MS : FOR_EVER_MS)
    }
    function* renew() {
      for (;;) {
        yield* sleep(TTL_MS / 5)
        yield* redis.within(500).expireIfEquals(me.lock, owner, TTL_MS)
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
