/** A job that is due every minute, on ioredis: under an ordinary lock, and under a key for each minute. */

import { randomUUID } from 'node:crypto'
import { Redis } from 'ioredis'

const redis = new Redis('redis://redis')
const RELEASE = `if redis.call("get", KEYS[1]) == ARGV[1] then return redis.call("del", KEYS[1]) else return 0 end`

export const due = { everyMs: 60_000 }

export const ordinary = {
  async acquire(name) {
    const value = randomUUID()
    return (await redis.set(name, value, 'PX', 30_000, 'NX')) && { name, value }
  },
  release: ({ name, value }) => redis.eval(RELEASE, 1, name, value),
}

export const perMinute = {
  acquire: (name) => redis.set(`${name}:${Math.floor(Date.now() / 60_000)}`, '1', 'EX', 3600, 'NX'),
}
