// After dv/redis-semaphore#58. A release returns its permit although the sweep of stale holders has
// already done so, and the semaphore has one too many from then on. Two coincidences: a release
// comes after its permit was swept, and later three clients ask at once.
import { randomUUID } from 'node:crypto'
import { Redis } from 'ioredis'

const FAULTY = true
const PERMITS = 2
const TAKE = `local time = redis.call('time')
local now = time[1] * 1000 + math.floor(time[2] / 1000)
redis.call('setnx', 'free', ARGV[2])
local swept = redis.call('zremrangebyscore', 'holders', '-inf', now)
if redis.call('incrby', 'free', swept) < 1 then return 0 end
redis.call('decr', 'free')
return redis.call('zadd', 'holders', now + ARGV[3], ARGV[1])`
const GIVE_BACK = `local removed = redis.call('zrem', 'holders', ARGV[1])
redis.call('incrby', 'free', ${FAULTY ? 1 : 'removed'})
return removed`
const options = { commandTimeout: 1_000, socketTimeout: 3_000, maxRetriesPerRequest: 0 }
const redis = new Redis('redis://redis', options).on('error', console.error)

export const locksim = { permits: PERMITS, key: 'holders' }

export async function acquire() {
  const owner = randomUUID()
  return (await redis.eval(TAKE, 0, owner, PERMITS, 10_000)) === 1 && { owner }
}

export const release = ({ owner }) => redis.eval(GIVE_BACK, 0, owner)
