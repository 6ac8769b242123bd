// Mistake: node-redis ignores options in the style of ioredis, so SET has neither NX nor PX. Repair: { NX: true, PX: 10_000 }.
import { randomUUID } from 'node:crypto'
import { createClient } from 'redis'

const RELEASE = `if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end return 0`

const redis = createClient({ url: 'redis://redis' }).on('error', () => {})
const ready = redis.connect()
export const acquire = async (name) => {
  await ready
  const owner = randomUUID()
  return (await redis.set(name, owner, 'PX', 10_000, 'NX')) && { name, owner }
}
export const release = ({ name, owner }) =>
  redis.eval(RELEASE, { keys: [name], arguments: [owner] })
