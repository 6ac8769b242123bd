// Mistake: if the release throws, the timer is never cleared and renews the lock for ever. Repair: clear it first.
import { randomUUID } from 'node:crypto'
import { Redis } from 'ioredis'

const redis = new Redis('redis://redis', { maxRetriesPerRequest: 1, socketTimeout: 5_000 }).on(
  'error',
  () => {},
)
const RELEASE = `if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end return 0`
const RENEW = `if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('pexpire', KEYS[1], ARGV[2]) end return 0`

export const acquire = async (name, lost) => {
  const owner = randomUUID()
  if (!(await redis.set(name, owner, 'PX', 10_000, 'NX'))) return false
  const timer = setInterval(
    () =>
      redis.eval(RENEW, 1, name, owner, 10_000).then(
        (ok) => ok || lost('taken'),
        () => {},
      ),
    3_000,
  )
  return { name, owner, timer }
}
export const release = async ({ name, owner, timer }) => {
  await redis.eval(RELEASE, 1, name, owner)
  clearInterval(timer)
}
