// The same as gives-up.mjs, as real code.
import { Redis } from 'ioredis'

const redis = new Redis('redis://redis', { commandTimeout: 500 }).on('error', () => {})
const IF_OURS = `if redis.call('get', KEYS[1]) ~= ARGV[1] then return 0 end`
const RENEW = `${IF_OURS} return redis.call('pexpire', KEYS[1], 10000)`
const FREE = `${IF_OURS} return redis.call('del', KEYS[1])`

const version = (givesUp) => ({
  async acquire(name, lost) {
    const owner = crypto.randomUUID()
    let renewedMs = performance.now()
    if (!(await redis.set(name, owner, 'PX', 10_000, 'NX'))) return undefined
    const renew = async () => {
      const sentMs = performance.now()
      const renewed = await redis.eval(RENEW, 1, name, owner).catch(() => undefined)
      if (renewed === 1) renewedMs = sentMs
      else if (renewed === 0 || (givesUp && sentMs - renewedMs > 5_000)) lost('not renewed')
    }
    return { name, owner, timer: setInterval(() => void renew(), 2_000) }
  },
  release({ name, owner, timer }) {
    clearInterval(timer)
    return redis.eval(FREE, 1, name, owner)
  },
})

export const before = version(true)
export const after = version(false)
