// Correct: the release leaves the key for one more second, on purpose, so that two jobs are always a second apart.
import { randomUUID } from 'node:crypto'
import { Redis } from 'ioredis'

const redis = new Redis('redis://redis', { commandTimeout: 2_000, socketTimeout: 5_000 }).on(
  'error',
  () => {},
)
const RENEW = `if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('pexpire', KEYS[1], ARGV[2]) end return 0`

export const acquire = async (name) => {
  const owner = randomUUID()
  return (await redis.set(name, owner, 'PX', 10_000, 'NX')) && { name, owner }
}
export const release = ({ name, owner }) => redis.eval(RENEW, 1, name, owner, 1_000)
