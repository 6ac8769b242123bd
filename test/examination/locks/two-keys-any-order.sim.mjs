// Defect: two jobs take two renewed keys in opposite orders and wait for each other forever, without any fault. Repair: sort the keys.
import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { Redis } from 'ioredis'

const redis = new Redis('redis://redis', { commandTimeout: 2_000, socketTimeout: 5_000 }).on(
  'error',
  () => {},
)
const RELEASE = `if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end return 0`
const RENEW = `if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('pexpire', KEYS[1], ARGV[2]) end return 0`

const withKey = async (key, work) => {
  const owner = randomUUID()
  while (!(await redis.set(key, owner, 'PX', 10_000, 'NX'))) await sleep(1_000)
  const timer = setInterval(() => redis.eval(RENEW, 1, key, owner, 10_000).catch(() => {}), 3_000)
  try {
    return await work()
  } finally {
    clearInterval(timer)
    await redis.eval(RELEASE, 1, key, owner)
  }
}
const transfer = (from, to, work) =>
  withKey(`account:${from}`, () => withKey(`account:${to}`, work))
export const withLock = (name, work) =>
  Math.random() < 0.5 ? transfer('a', 'b', work) : transfer('b', 'a', work)
export const locksim = { key: 'account:a' }
