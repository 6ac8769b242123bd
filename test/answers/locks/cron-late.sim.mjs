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

/** It allows for a timer that fires early, so a very late tick takes the key of the next minute. */
export const roundsUp = {
  acquire: (name) =>
    redis.set(`${name}:${Math.floor((Date.now() + 1_000) / 60_000)}`, '1', 'EX', 3_600, 'NX'),
}

/** One client gets each tick of a minute, and starts a job that is due every two minutes if that was less than a minute ago. */
const perTick = (claims) => ({
  locksim: { sharesProcess: false, key: claims ? 'lock:14166667' : 'tick:28333334' },
  due: { everyMs: 120_000, asks: 'always' },
  async acquire(name) {
    if (!(await redis.set(`tick:${minute()}`, '1', 'EX', 300, 'NX'))) return false
    const now = minute()
    return now % 2 === 0 && (!claims || redis.set(`${name}:${now / 2}`, '1', 'EX', 300, 'NX'))
  },
})

/** A tick that is handled late and the next one both see the same due time. */
export const checksWindow = perTick(false)
export const claimsDueTime = perTick(true)

/** It is correct, and gets its lock only in one of five minutes. */
export const everyFifthTick = {
  locksim: { key: 'lock:28333335' },
  due: { everyMs: 300_000, asks: 'always' },
  async acquire(name) {
    const now = minute()
    return (await redis.set(`${name}:${now}`, '1', 'EX', 1_200, 'NX')) && now % 5 === 0
  },
}
