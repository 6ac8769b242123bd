// The promise of the release is never resolved, so a job hangs after it has freed the lock.
import { Redis } from 'ioredis'

const FAULTY = true

const redis = new Redis('redis://redis', { commandTimeout: 1_000 }).on('error', () => {})
const FREE = `if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end`

export const acquire = async (name) => {
  const owner = crypto.randomUUID()
  return (await redis.set(name, owner, 'PX', 10_000, 'NX')) && { name, owner }
}
export const release = ({ name, owner }) =>
  new Promise((resolve, reject) => {
    void redis.eval(FREE, 1, name, owner, (error) => (error ? reject(error) : FAULTY || resolve()))
  })
