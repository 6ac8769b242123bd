// After redisson/redisson#7367. The script that counts entries is sent again after a timeout, so
// one call counts twice. The release leaves one entry, which the watchdog renews forever. It takes
// a lost or late reply to a successful acquisition.
import { defineAlgorithm, monotonic, spawn, stop } from 'locksim'
import { basics, keepAlive, outcome, TTL_MS } from './common.mjs'

const FAULTY = true
const ENTER = `if redis.call('exists', KEYS[1]) > redis.call('hexists', KEYS[1], ARGV[1]) then return 0 end
redis.call('hincrby', KEYS[1], ARGV[1], 1)
return redis.call('pexpire', KEYS[1], ARGV[2])`
const RENEW = `return redis.call('hexists', KEYS[1], ARGV[1]) == 1 and redis.call('pexpire', KEYS[1], ARGV[2])`
const LEAVE = `local entries = redis.call('hget', KEYS[1], ARGV[1])
if not entries then return 0 end
if entries == '1' then return redis.call('del', KEYS[1]) end
redis.call('hincrby', KEYS[1], ARGV[1], -1)
return 'still entered'`

const run = (me, script, owner) =>
  me.services.redis.primary.eval(script, [me.lock], [owner, TTL_MS])

export default defineAlgorithm({
  ...basics('resent-entry', 'redisson/redisson#7367'),
  holdMaxMs: () => Infinity,

  *acquire(me) {
    const owner = me.token()
    const askedMs = yield* monotonic()
    let entered = yield* run(me, ENTER, owner)
    if (FAULTY && !entered.ok) entered = yield* run(me, ENTER, owner)
    if (!entered.ok || !entered.value) return undefined
    const renew = () => run(me, RENEW, owner)
    return { owner, watchdog: yield* spawn('watchdog', keepAlive(me, askedMs, renew)) }
  },

  *release(me, { owner, watchdog }) {
    const left = yield* run(me, LEAVE, owner)
    if (!left.ok || left.value !== 'still entered') yield* stop(watchdog)
    return outcome(left)
  },
})
