/** `ts-safe-redis-leader` 0.0.5 with the options of its README. A client holds the lock while it is the leader. */

import { Redis } from 'ioredis'
import { SafeRedisLeader } from 'ts-safe-redis-leader'

export const locksim = { sharesProcess: false }

const redis = new Redis({
  host: 'redis',
  autoResubscribe: false,
  lazyConnect: true,
  maxRetriesPerRequest: 0,
})
redis.on('error', () => undefined)

export const acquire = (name: string, lost: (why: unknown) => void) =>
  new Promise<SafeRedisLeader>((resolve) => {
    const leader = new SafeRedisLeader(redis, 1500, 3000, name)
    leader.on('elected', () => resolve(leader))
    leader.on('demoted', () => lost('demoted'))
    leader.on('error', () => undefined)
    void leader.elect()
  })
export const release = (leader: SafeRedisLeader) => {
  leader.removeAllListeners()
  return leader.shutdown()
}
