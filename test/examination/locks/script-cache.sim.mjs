// Mistake: the script is loaded once. After any restart of Redis, with or without its data, nobody gets the lock again. Repair: EVAL after NOSCRIPT.
import { randomUUID } from 'node:crypto'
import { Redis } from 'ioredis'

const redis = new Redis('redis://redis', { commandTimeout: 2_000, socketTimeout: 5_000 }).on(
  'error',
  () => {},
)
const RELEASE = `if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end return 0`

let sha
export const acquire = async (name) => {
  const owner = randomUUID()
  sha ??= await redis.script(
    'LOAD',
    `return redis.call('set', KEYS[1], ARGV[1], 'NX', 'PX', 10000)`,
  )
  return (await redis.evalsha(sha, 1, name, owner)) && { name, owner }
}
export const release = ({ name, owner }) => redis.eval(RELEASE, 1, name, owner)
