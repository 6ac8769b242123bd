/** The ordinary lock without its renewal. */

import { Redis } from 'ioredis'
import { RedisLock } from './lock.mjs'
const redis = new Redis('redis://redis')
export const acquire = async () => {
  const lock = new RedisLock(redis, 'my-lock', { renews: false })
  await lock.acquire()
  return lock
}
export const release = (lock) => lock.release()
