/** A correct lock class on Redis, as `new --real` sets it up. */

import { Redis } from 'ioredis'
import { RedisLock } from '../../test/support/service/redis-lock.ts'

const redis = new Redis('redis://redis')

export const acquire = async () => {
  const lock = new RedisLock(redis, 'my-lock')
  await lock.acquire()
  return lock
}

export const release = (held) => held.release()
