/** A correct lock in a key of Redis, with a lease that is renewed. */

import { Redis } from 'ioredis'

const redis = new Redis('redis://redis', { socketTimeout: 15_000 }).on('error', () => {})
const IF_OWN = `if redis.call('get', KEYS[1]) ~= ARGV[1] then return 0 end`
const RENEW = `${IF_OWN} return redis.call('pexpire', KEYS[1], 10000)`
const RELEASE = `${IF_OWN} return redis.call('del', KEYS[1])`

export const acquire = async (name) => {
  const owner = crypto.randomUUID()
  const got = await redis.set(name, owner, 'PX', 10_000, 'NX')
  if (!got) return false
  const renew = () => void redis.eval(RENEW, 1, name, owner).catch(() => {})
  const timer = setInterval(renew, 2_000)
  return { name, owner, timer, got }
}

export const release = async ({ name, owner, timer }) => {
  clearInterval(timer)
  await redis.eval(RELEASE, 1, name, owner)
}
