// Error path, two faults. If the script of the release fails, GET and DEL stand in for it, and the DEL is late.
import { randomUUID } from 'node:crypto'
import { Redis } from 'ioredis'
const FAULTY = true

const redis = new Redis('redis://redis', { commandTimeout: 1000 }).on('error', () => {})
const RELEASE =
  "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end return 0"

export const acquire = async (key) => {
  const value = randomUUID()
  return (await redis.set(key, value, 'PX', 10_000, 'NX')) && { key, value }
}
export const release = async ({ key, value }) => {
  try {
    await redis.eval(RELEASE, 1, key, value)
  } catch {
    if ((await redis.get(key)) === value)
      await (FAULTY ? redis.del(key) : redis.eval(RELEASE, 1, key, value))
  }
}
