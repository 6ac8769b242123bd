// Mistake: the token comes from a second request, so an expired hold can get the newer token. Repair: INCR in the script that grants.
import { randomUUID } from 'node:crypto'
import { Redis } from 'ioredis'

const redis = new Redis('redis://redis', { commandTimeout: 2_000, socketTimeout: 5_000 }).on(
  'error',
  () => {},
)
const RELEASE = `if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end return 0`

export const acquire = async (name) => {
  const owner = randomUUID()
  if (!(await redis.set(name, owner, 'PX', 10_000, 'NX'))) return false
  return { name, owner, token: await redis.incr(`${name}:fence`) }
}
export const token = (held) => held.token
export const release = ({ name, owner }) => redis.eval(RELEASE, 1, name, owner)
