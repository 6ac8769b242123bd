// Mistake: two arguments of the renewal are swapped, so it never works, and every job of more than 10 s loses its lock. Repair: swap them back.
import { randomUUID } from 'node:crypto'
import { Redis } from 'ioredis'

const redis = new Redis('redis://redis', { commandTimeout: 2_000, socketTimeout: 5_000 }).on(
  'error',
  () => {},
)
const RELEASE = `if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end return 0`
const RENEW = `if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('pexpire', KEYS[1], ARGV[2]) end return 0`

export const acquire = async (name) => {
  const owner = randomUUID()
  if (!(await redis.set(name, owner, 'PX', 10_000, 'NX'))) return false
  const timer = setInterval(() => redis.eval(RENEW, 1, name, 10_000, owner).catch(() => {}), 3_000)
  return { name, owner, timer }
}
export const release = ({ name, owner, timer }) => {
  clearInterval(timer)
  return redis.eval(RELEASE, 1, name, owner)
}
