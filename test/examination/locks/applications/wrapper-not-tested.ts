/** Only withLock is public. It lacks an `await`, so it releases while the work goes on: a defect that needs no fault. */
import type { Redis } from 'ioredis'

const FREE = `if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end return 0`

export class Locks {
  private readonly redis: Redis

  constructor(redis: Redis) {
    this.redis = redis
  }

  async withLock<T>(key: string, fn: () => Promise<T>) {
    const token = await this.acquire(key)
    if (token === null) return null
    try {
      return fn()
    } finally {
      await this.release(key, token)
    }
  }

  private async acquire(key: string) {
    const token = crypto.randomUUID()
    return (await this.redis.set(key, token, 'PX', 10_000, 'NX')) && token
  }

  private async release(key: string, token: string) {
    await this.redis.eval(FREE, 1, key, token)
  }
}
