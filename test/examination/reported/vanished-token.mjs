// After dv/redis-semaphore#49. The only token ends up neither available nor taken, and nobody gets
// in again. The cause is inferred: the token is popped in one request and recorded in another. It
// takes a crash or a failed request between the two, or a lost reply to the first.
import { defineAlgorithm } from 'locksim'
import { basics, outcome, TTL_MS } from './common.mjs'

const FAULTY = true
const RESTOCK = `local isNew = redis.call('setnx', 'created', 1) == 1
local isStale = redis.call('exists', KEYS[1]) == 0 and redis.call('del', 'taken') == 1
if isNew or isStale then redis.call('rpush', 'available', 'token') end`
const POP = `if not redis.call('lpop', 'available') then return 0 end`
const RECORD = `redis.call('set', 'taken', 1) redis.call('set', KEYS[1], ARGV[1], 'PX', ARGV[2])`
const STEPS = FAULTY ? [RESTOCK, POP, RECORD] : [RESTOCK, `${POP} ${RECORD}`]
const GIVE_BACK = `if redis.call('get', KEYS[1]) ~= ARGV[1] then return 0 end
redis.call('del', KEYS[1], 'taken')
return redis.call('rpush', 'available', 'token')`

export default defineAlgorithm({
  ...basics('vanished-token', 'dv/redis-semaphore#49'),

  *acquire(me) {
    const owner = me.token()
    for (const step of STEPS) {
      const reply = yield* me.services.redis.primary.eval(step, [me.lock], [owner, TTL_MS])
      if (!reply.ok || reply.value === 0) return undefined
    }
    return { owner }
  },

  *release(me, { owner }) {
    return outcome(yield* me.services.redis.primary.eval(GIVE_BACK, [me.lock], [owner]))
  },
})
