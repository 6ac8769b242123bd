// After redisson/redisson#3730. A waiter tries again only when a release is announced, and an
// expiry announces nothing. Here the wait has no time limit, so it sleeps beside a free lock. It
// takes a holder that never releases while all other clients already wait, or a lost announcement.
import { defineAlgorithm, receive } from 'locksim'
import { basics, outcome, TTL_MS } from './common.mjs'

const FAULTY = true
const FREE = `if redis.call('get', KEYS[1]) ~= ARGV[1] then return 0 end
redis.call('del', KEYS[1])
redis.call('publish', 'released', KEYS[1])
return 1`

export default defineAlgorithm({
  ...basics('silent-expiry', 'redisson/redisson#3730'),

  *acquire(me) {
    const { primary } = me.services.redis
    for (;;) {
      const subscribed = yield* primary.subscribe('released')
      const owner = me.token()
      const stored = yield* primary.setIfAbsent(me.lock, owner, TTL_MS)
      if (!stored.ok) return undefined
      if (stored.value) return { owner }
      if (!subscribed.ok) return undefined
      yield* receive(primary.messages('released'), FAULTY ? undefined : 1_000)
    }
  },

  *release(me, { owner }) {
    return outcome(yield* me.services.redis.primary.eval(FREE, [me.lock], [owner]))
  },
})
