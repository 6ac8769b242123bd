// Truth: a renewal answers that the lock is gone, and the leader only logs that. It leads beside its successor for as
// long as it lives. Repair: step down.
import { Redis } from 'ioredis'

const redis = new Redis('redis://redis').on('error', () => {})
const DELETE_MINE =
  "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end return 0"
const RENEW_MINE =
  "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('pexpire', KEYS[1], 9000) end return 0"

const version = (stepsDown) => ({
  async acquire(name, lost) {
    const id = crypto.randomUUID()
    if ((await redis.set(name, id, 'PX', 9_000, 'NX')) !== 'OK') return undefined
    const renew = async () => {
      if ((await redis.eval(RENEW_MINE, 1, name, id)) === 0 && stepsDown) lost('the key is gone')
    }
    return { name, id, timer: setInterval(() => renew().catch(() => {}), 3_000) }
  },
  release({ name, id, timer }) {
    clearInterval(timer)
    return redis.eval(DELETE_MINE, 1, name, id)
  },
})
export const published = version(false)
export const repaired = version(true)

// Correct: `lost` is the handler of a promise.
export const byPromise = {
  ...repaired,
  acquire: (name, lost) =>
    repaired.acquire(name, (why) => Promise.reject(new Error(why)).catch(lost)),
}
