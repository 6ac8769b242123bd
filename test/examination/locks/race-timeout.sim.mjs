// Mistake: after the timeout the loop goes on, takes the lock for nobody, and renews it for ever. Repair: cancel the loop, release a late grant.
import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { Redis } from 'ioredis'

const redis = new Redis('redis://redis', { commandTimeout: 2_000, socketTimeout: 5_000 }).on(
  'error',
  () => {},
)
const RELEASE = `if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end return 0`
const RENEW = `if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('pexpire', KEYS[1], ARGV[2]) end return 0`

const take = async (name, lost) => {
  const owner = randomUUID()
  while (!(await redis.set(name, owner, 'PX', 10_000, 'NX'))) await sleep(500)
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
export const acquire = (name, lost) => Promise.race([take(name, lost), sleep(5_000, false)])
export const release = ({ name, owner, timer }) => {
  clearInterval(timer)
  return redis.eval(RELEASE, 1, name, owner)
}
