/** An ordinary lock on ioredis: SET NX PX, renewed, compare-and-delete. Its options add tokens, or common mistakes. */

import { randomUUID } from 'node:crypto'
const RELEASE = `if redis.call("get", KEYS[1]) == ARGV[1] then return redis.call("del", KEYS[1]) else return 0 end`
const EXTEND = `if redis.call("get", KEYS[1]) == ARGV[1] then return redis.call("pexpire", KEYS[1], ARGV[2]) else return 0 end`
const ACQUIRE = `if redis.call('set', KEYS[1], ARGV[1], 'nx', 'px', ARGV[2]) then return redis.call('incr', KEYS[2]) end return false`
export class RedisLock {
  constructor(
    redis,
    key,
    { ttl = 10_000, fenced = false, bareRenewal = false, plainDel = false, renews = true } = {},
  ) {
    Object.assign(this, { redis, key, ttl, fenced, bareRenewal, plainDel, renews })
  }
  async acquire() {
    const value = randomUUID()
    for (let i = 0; i < 50; i++) {
      const got = this.fenced
        ? await this.redis.eval(ACQUIRE, 2, this.key, `fence:${this.key}`, value, this.ttl)
        : await this.redis.set(this.key, value, 'PX', this.ttl, 'NX')
      if (this.fenced ? typeof got === 'number' : got === 'OK') {
        this.value = value
        this.token = got
        if (!this.renews) return
        this.timer = setInterval(() => {
          const done = this.bareRenewal
            ? this.redis.pexpire(this.key, this.ttl)
            : this.redis.eval(EXTEND, 1, this.key, this.value, this.ttl)
          done.catch((error) => console.error(error))
        }, this.ttl / 3)
        return
      }
      await new Promise((r) => setTimeout(r, 200))
    }
    throw new Error(`could not lock ${this.key}`)
  }
  async release() {
    clearInterval(this.timer)
    if (this.value === undefined) return
    if (this.plainDel) await this.redis.del(this.key)
    else await this.redis.eval(RELEASE, 1, this.key, this.value)
    this.value = undefined
  }
}
