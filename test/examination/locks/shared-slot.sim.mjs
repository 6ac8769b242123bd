// Truth: a job holds two locks whose names share a slot of the table that counts re-entries. The inner release takes
// itself for a re-entry and sends nothing, so its key stays until the TTL (10 s) is over. No fault is needed.
// Repair: count for each name.
import { Redis } from 'ioredis'

const redis = new Redis('redis://redis').on('error', () => {})
const DELETE_MINE =
  "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end return 0"

const version = (slotOf) => {
  const lock = async (job, key) => {
    if ((await redis.set(key, job.owner, 'PX', 10_000, 'NX')) !== 'OK') return false
    job.depth[slotOf(key)] = (job.depth[slotOf(key)] ?? 0) + 1
    return true
  }
  const unlock = async (job, key) => {
    if (job.depth[slotOf(key)]-- === 1) await redis.eval(DELETE_MINE, 1, key, job.owner)
  }
  return {
    locksim: { key: 'stock' },
    async acquire() {
      const job = { owner: crypto.randomUUID(), depth: {} }
      if (!(await lock(job, 'order'))) return undefined
      if (await lock(job, 'stock')) return job
      await unlock(job, 'order')
      return undefined
    },
    async release(job) {
      await unlock(job, 'stock')
      await unlock(job, 'order')
    },
  }
}
export const published = version((key) => key.length)
export const repaired = version((key) => key)
