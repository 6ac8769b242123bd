// After redis/redis-py#1031. The release watches and reads the key, but deletes it outside a
// transaction, so the watch guards nothing. It takes a delay between the read and the deletion,
// during which the lease ends and another client gets the lock.
import { defineAlgorithm } from 'locksim'
import { basics, outcome, TTL_MS } from './common.mjs'

const FAULTY = true

export default defineAlgorithm({
  ...basics('watch-without-multi', 'redis/redis-py#1031'),

  *acquire(me) {
    const owner = me.token()
    const stored = yield* me.services.redis.primary.setIfAbsent(me.lock, owner, TTL_MS)
    return stored.ok && stored.value ? { owner } : undefined
  },

  *release(me, { owner }) {
    const { primary } = me.services.redis
    if (!FAULTY) return outcome(yield* primary.deleteIfEquals(me.lock, owner))
    yield* primary.watch(me.lock)
    const read = yield* primary.get(me.lock)
    if (!read.ok) return 'unknown'
    const result = read.value === owner ? outcome(yield* primary.del(me.lock)) : 'not-held'
    yield* primary.unwatch()
    return result
  },
})
