// Correct: the key has no TTL. It holds a deadline by the TIME of Redis, and one script takes over when that has passed.
import { randomUUID } from 'node:crypto'
import { Redis } from 'ioredis'

const redis = new Redis('redis://redis', { commandTimeout: 2_000, socketTimeout: 5_000 }).on(
  'error',
  () => {},
)

const TAKE = `local time = redis.call('time') local now = time[1] * 1000 + math.floor(time[2] / 1000)
  if tonumber(redis.call('hget', KEYS[1], 'until') or 0) > now then return 0 end
  redis.call('hset', KEYS[1], 'owner', ARGV[1], 'until', now + 10000) return 1`
const RELEASE = `if redis.call('hget', KEYS[1], 'owner') == ARGV[1] then return redis.call('del', KEYS[1]) end return 0`
export const acquire = async (name) => {
  const owner = randomUUID()
  return (await redis.eval(TAKE, 1, name, owner)) === 1 && { name, owner }
}
export const release = ({ name, owner }) => redis.eval(RELEASE, 1, name, owner)
