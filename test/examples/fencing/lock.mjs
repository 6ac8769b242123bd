/** What the examples share: a pool of PostgreSQL, and a correct lock on Redis with a lease of 5 s and a fencing token. */

import { Redis } from 'ioredis'
import pg from 'pg'
import { acquire, release } from '../fenced-lock.ts'

const ignore = () => {}
const redis = new Redis('redis://redis', { lazyConnect: true }).on('error', ignore)
export const pool = new pg.Pool({ host: 'postgres' }).on('error', ignore)

export const withLock = async (name, work) => {
  const held = await acquire(redis, name, 5_000)
  if (held === undefined) throw new Error(`${name} is busy`)
  try {
    return await work(held.token)
  } finally {
    await release(held, redis)
  }
}
