// What the applications share: a pool, and an ordinary lock on Redis that has no mistake.
import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { Redis } from 'ioredis'
import pg from 'pg'

const { REDIS_URL = 'redis://redis', DATABASE_URL = 'postgres://app@postgres/app' } = process.env

const ignore = () => {}
export const redis = new Redis(REDIS_URL, { lazyConnect: true }).on('error', ignore)
export const pool = new pg.Pool({ connectionString: DATABASE_URL })
pool.on('error', ignore).on('connect', (client) => client.on('error', ignore))
export const one = async (sql, values) => (await pool.query(sql, values)).rows[0]
export const count = (jobs, outcome) => jobs.filter((job) => job.outcome === outcome).length

const RELEASE = `if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end return 0`

export async function withLock(name, work, ttlMs = 5000) {
  const [key, owner] = [`lock:${name}`, randomUUID()]
  for (let tries = 0; !(await redis.set(key, owner, 'PX', ttlMs, 'NX')); tries++) {
    if (tries === 30) throw new Error(`${name} is busy`)
    await sleep(200 + Math.random() * 100)
  }
  try {
    return await work()
  } finally {
    await redis.eval(RELEASE, 1, key, owner)
  }
}
