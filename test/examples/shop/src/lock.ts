/** The lock of the tutorial's shop. It has a defect, which docs/start/test-your-code.md finds and repairs. */

import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { Redis } from 'ioredis'

const TTL_MS = 10_000
const RETRY_MS = 500

const IF_OWNER = `if redis.call('get', KEYS[1]) ~= ARGV[1] then return 0 end`
const RENEW = `${IF_OWNER} return redis.call('pexpire', KEYS[1], ARGV[2])`
const RELEASE = `${IF_OWNER} return redis.call('del', KEYS[1])`

const redis = new Redis(process.env.REDIS_URL!, { socketTimeout: 5_000 })

export class RedisLock {
  private readonly id = randomUUID()

  /** Waits for the lock, and renews it until the work has ended. */
  async withLock<T>(key: string, work: () => Promise<T>): Promise<T> {
    const owner = this.id
    while (!(await redis.set(key, owner, 'PX', TTL_MS, 'NX'))) await sleep(RETRY_MS)
    const renewal = setInterval(() => {
      redis.eval(RENEW, 1, key, owner, TTL_MS).catch(console.error)
    }, TTL_MS / 4)
    try {
      return await work()
    } finally {
      clearInterval(renewal)
      await redis.eval(RELEASE, 1, key, owner)
    }
  }
}
