// A read/write lock like Redisson's. In `published`, a reader with a short lease shortens that of all other readers.
import { defineAlgorithm, duration, monotonic, sleep, spawn, stop } from 'locksim'

const SOURCE = 'redisson/redisson#2144 (2019)'
const timeoutKey = (lock, id) => `${lock}:timeout:${id}`

// KEYS: the hash, our timeout key. ARGV: our id, our lease, our mode.
const acquireScript = (keepsLonger) => `
local mode = redis.call('hget', KEYS[1], 'mode')
if mode and redis.call('hexists', KEYS[1], ARGV[1]) == 1 then return redis.call('exists', KEYS[2]) end
if mode and (mode ~= 'read' or ARGV[3] ~= 'read') then return 0 end
local lease = tonumber(ARGV[2])
local left = redis.call('pttl', KEYS[1])
redis.call('hset', KEYS[1], 'mode', ARGV[3])
redis.call('hset', KEYS[1], ARGV[1], 1)
redis.call('set', KEYS[2], ARGV[1], 'px', lease)
redis.call('pexpire', KEYS[1], ${keepsLonger ? 'math.max(left, lease)' : 'lease'})
return 1`

const RENEW = `
if redis.call('hexists', KEYS[1], ARGV[1]) == 0 then return 0 end
if redis.call('pexpire', KEYS[2], ARGV[2]) == 0 then return 0 end
if redis.call('pttl', KEYS[1]) < tonumber(ARGV[2]) then redis.call('pexpire', KEYS[1], ARGV[2]) end
return 1`

// The hash then lives as long as the longest of the other readers.
const RELEASE = `
local had = redis.call('del', KEYS[2])
if redis.call('hdel', KEYS[1], ARGV[1]) == 0 then return 0 end
local longest = -1
for _, id in ipairs(redis.call('hkeys', KEYS[1])) do
  if id ~= 'mode' then longest = math.max(longest, redis.call('pttl', KEYS[1] .. ':timeout:' .. id)) end
end
if longest >= 0 then redis.call('pexpire', KEYS[1], math.max(longest, 1)) else redis.call('del', KEYS[1]) end
return had`

function* renew(me, keys, id, leaseMs, askedMs) {
  let endsMs = askedMs + leaseMs
  for (let nextMs = askedMs + leaseMs / 3; ;) {
    yield* sleep(Math.max(0, Math.min(nextMs, endsMs) - (yield* monotonic())))
    const nowMs = yield* monotonic()
    if (nowMs >= endsMs) return yield* me.lost('no renewal was answered for a whole lease')
    const primary = me.services.redis.primary.within(Math.min(1_000, endsMs - nowMs))
    const renewed = yield* primary.eval(RENEW, keys, [id, leaseMs])
    if (renewed.ok && renewed.value === 0) return yield* me.lost('our entry is gone')
    if (renewed.ok) endsMs = nowMs + leaseMs
    nextMs = nowMs + (renewed.ok ? leaseMs / 3 : leaseMs / 20)
  }
}

const model = (name, keepsLonger) =>
  defineAlgorithm({
    name,
    summary:
      'Redis read/write lock: one hash with a TTL for all holders, and a timeout key for each',
    sources: [SOURCE],
    claims: ['exclusion/service', 'ownership', 'deadlock-freedom'].map((guarantee) => ({
      guarantee,
      from: SOURCE,
    })),
    needs: { redis: 1 },
    parameters: {
      ttlMs: duration(30_000, 'the lease; readers with an even number take a fifth of it'),
    },
    gives: () => ({ token: false, validity: false, shared: true }),
    leaseMs: ({ ttlMs }) => ttlMs,
    holdMaxMs: () => Infinity,
    reportsLoss: true,

    *acquire(me, { ttlMs }) {
      const leaseMs = Math.ceil(me.reads && /[02468]$/.test(me.name) ? ttlMs / 5 : ttlMs)
      const id = me.token()
      const keys = [me.lock, timeoutKey(me.lock, id)]
      const askedMs = yield* monotonic()
      const args = [id, leaseMs, me.reads ? 'read' : 'write']
      const taken = yield* me.services.redis.primary.eval(acquireScript(keepsLonger), keys, args)
      if (taken.ok && taken.value !== 1) return undefined
      if (!taken.ok || (yield* monotonic()) - askedMs > leaseMs / 2) {
        yield* me.services.redis.primary.eval(RELEASE, keys, [id])
        return undefined
      }
      const renewal = yield* spawn('renewal', renew(me, keys, id, leaseMs, askedMs))
      return { shared: me.reads, id, keys, renewal }
    },

    *release(me, { id, keys, renewal }) {
      yield* stop(renewal)
      const released = yield* me.services.redis.primary.eval(RELEASE, keys, [id])
      if (!released.ok) return 'unknown'
      return released.value === 1 ? 'ok' : 'not-held'
    },

    holders: ({ redis }, lock) =>
      redis.flatMap(({ up, data }) =>
        ((up && data.granted(lock)?.value.fields) || []).flatMap(
          ({ field }) => data.granted(timeoutKey(lock, field))?.origin ?? [],
        ),
      ),
  })

export const published = model('redisson-rw-published', false)
export const repaired = model('redisson-rw-repaired', true)
