/** Jobs that are due every minute, and run twice only if a client is late within its acquire; and their repairs. */

import { randomUUID } from 'node:crypto'
import { Redis } from 'ioredis'

const redis = new Redis('redis://redis').on('error', () => {})
const minute = () => Math.floor(Date.now() / 60_000)

export const due = { everyMs: 60_000 }

const lastMinute = (isTaken) => ({
  acquire: (name) =>
    redis.eval(
      `if tonumber(redis.call('get', KEYS[1]) or 0) ${isTaken} tonumber(ARGV[1]) then return 0 end
      redis.call('set', KEYS[1], ARGV[1]) return 1`,
      1,
      name,
      minute(),
    ),
})

/** A late request sets the last minute back. */
export const anyOtherMinute = lastMinute('==')
export const laterMinute = lastMinute('>=')

const keyPerMinute = (cleansUp) => ({
  async acquire(name) {
    const now = minute()
    if (!(await redis.set(`${name}:${now}`, randomUUID(), 'EX', 3_600, 'NX'))) return false
    if (cleansUp) await redis.del(`${name}:${now - 1}`)
    return true
  },
})

/** A late request finds the key of its minute deleted. */
export const deletesLastKey = keyPerMinute(true)
export const keepsLastKey = keyPerMinute(false)
