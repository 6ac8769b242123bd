// After redisson/redisson#4595. A place in the queue of a fair lock lasts as long as its waiter is
// willing to wait, which is forever. A dead waiter at the head keeps everybody out. It takes a
// crash of a client while it waits behind a holder.
import { defineAlgorithm, sleep } from 'locksim'
import { basics, outcome, TTL_MS } from './common.mjs'

const FAULTY = true
const PLACE_MS = FAULTY ? 1e12 : 3_000
const TAKE = `local lock, queue, owner = KEYS[1], KEYS[2], ARGV[1]
redis.call('set', 'place:' .. owner, 1, 'PX', ARGV[3])
if not redis.call('lpos', queue, owner) then redis.call('rpush', queue, owner) end
while redis.call('exists', 'place:' .. redis.call('lindex', queue, 0)) == 0 do
  redis.call('lpop', queue)
end
if redis.call('lindex', queue, 0) ~= owner then return 0 end
if not redis.call('set', lock, owner, 'NX', 'PX', ARGV[2]) then return 0 end
redis.call('lpop', queue)
return redis.call('del', 'place:' .. owner)`

export default defineAlgorithm({
  ...basics('dead-waiter', 'redisson/redisson#4595'),

  *acquire(me) {
    const owner = me.token()
    const keys = [me.lock, `${me.lock}:queue`]
    for (;;) {
      const taken = yield* me.services.redis.primary.eval(TAKE, keys, [owner, TTL_MS, PLACE_MS])
      if (taken.ok && taken.value) return { owner }
      yield* sleep(250)
    }
  },

  *release(me, { owner }) {
    return outcome(yield* me.services.redis.primary.deleteIfEquals(me.lock, owner))
  },
})
