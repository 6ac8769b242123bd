/** A job that one of several servers runs every minute: the first to set the key of that minute. */

import { Redis } from 'ioredis'

const redis = new Redis('redis://redis')

export const due = { everyMs: 60_000 }
export const acquire = (name) =>
  redis.set(`${name}:${Math.floor(Date.now() / 60_000)}`, '1', 'EX', 120, 'NX')
