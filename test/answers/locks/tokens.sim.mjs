/** The ordinary lock with fencing tokens from the same Redis. */

import { Redis } from 'ioredis'
import { RedisLock } from './lock.mjs'
const redis = new Redis('redis://redis')
export const acquire = async () => {
  const lock = new RedisLock(redis, 'my-lock', { fenced: true })
  await lock.acquire()
  return lock
}
export const release = (lock) => lock.release()
export const token = (lock) => lock.token
