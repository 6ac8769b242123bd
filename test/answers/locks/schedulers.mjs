/** Schedulers on Redis for a job that is due every minute: four with a mistake, and their repairs. */

import { clock, defineAlgorithm, redisOwners } from 'locksim'

const EVERY_MS = 60_000

const common = (name, leaseMs) => ({
  name,
  summary: 'a job that is due every minute',
  sources: [],
  claims: [],
  needs: { redis: 1 },
  parameters: {},
  due: { everyMs: EVERY_MS },
  leaseMs: () => leaseMs,
})

function* keep() {
  return 'ok'
}

/** SET NX PX on one key, which is deleted after the work or left to expire. */
const oneKey = (name, ttlMs, { isDeleted }) =>
  defineAlgorithm({
    ...common(name, ttlMs),
    gives: () => ({ token: false, validity: false }),
    *acquire(me) {
      const value = me.token()
      const stored = yield* me.services.redis.primary.setIfAbsent(me.lock, value, ttlMs)
      return stored.ok && stored.value ? { value } : undefined
    },
    *release(me, { value }) {
      if (!isDeleted) return 'ok'
      const deleted = yield* me.services.redis.primary.deleteIfEquals(me.lock, value)
      return deleted.ok ? 'ok' : 'unknown'
    },
    holders: ({ redis }, lock) => redisOwners(redis, lock),
  })

/** A client that asks after the work has ended does it again. */
export const deletes = oneKey('deletes', 30_000, { isDeleted: true })
export const keeps = oneKey('keeps', 30_000, { isDeleted: false })
/** The key is set a little after one due time, so it is still there at the next. */
export const keepsForPeriod = oneKey('keeps-for-period', EVERY_MS, { isDeleted: false })

/** One key with the last due time that a client has taken. */
const lastRun = (name, take) =>
  defineAlgorithm({
    ...common(name, Infinity),
    gives: () => ({ token: false, validity: false, perDueTime: true }),
    *acquire(me) {
      const minute = Math.floor((yield* clock()) / EVERY_MS)
      return (yield* take(me.services.redis.primary, me.lock, minute)) ? {} : undefined
    },
    release: keep,
    holders: ({ redis }, lock) => redisOwners(redis, lock),
  })

/** Two clients read the old time before either has written the new one. */
export const readsThenWrites = lastRun('reads-then-writes', function* (redis, key, minute) {
  const last = yield* redis.get(key)
  if (!last.ok || (last.value !== null && Number(last.value) >= minute)) return false
  return (yield* redis.set(key, String(minute))).ok
})

const ADVANCE = `local last = redis.call('get', KEYS[1])
if last and tonumber(last) >= tonumber(ARGV[1]) then return 0 end
redis.call('set', KEYS[1], ARGV[1]) return 1`

export const advances = lastRun('advances', function* (redis, key, minute) {
  const advanced = yield* redis.eval(ADVANCE, [key], [String(minute)])
  return advanced.ok && advanced.value === 1
})

/** Takes the key for `ttlMs`, and shortens it after the work. */
const shortened = (name, ttlMs) =>
  defineAlgorithm({
    ...oneKey(name, ttlMs, { isDeleted: false }),
    *release(me, { value }) {
      const changed = yield* me.services.redis.primary.expireIfEquals(me.lock, value, 5_000)
      return changed.ok ? 'ok' : 'unknown'
    },
  })

/** The key of a client that has crashed stays for ten due times. */
export const longTtl = shortened('long-ttl', 10 * EVERY_MS)
export const shortTtl = shortened('short-ttl', EVERY_MS / 2)
