// A timer that the release has started throws, which ends the process.
import { Redis } from 'ioredis'

const FAULTY = true

const redis = new Redis('redis://redis', { commandTimeout: 1_000 }).on('error', () => {})
const FREE = `if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end`

export const acquire = async (name) => {
  const owner = crypto.randomUUID()
  return (await redis.set(name, owner, 'PX', 10_000, 'NX')) && { name, owner }
}
export const release = async (held) => {
  await redis.eval(FREE, 1, held.name, held.owner)
  setTimeout(() => (FAULTY ? held.timings.end : held.timings?.end), 10)
}
