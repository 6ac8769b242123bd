/** A mutex that runs its job without a lock when Redis does not answer in time (simstudioai/sim PR#6864, review). Real code, needs `ioredis`. */

import { randomUUID } from 'node:crypto'
import { Redis } from 'ioredis'

const redis = new Redis('redis://redis', { commandTimeout: 2_000, socketTimeout: 5_000 })
const TTL_MS = 30_000
const RELEASE = `if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end return 0`

const mutex = (onError) => ({
  async acquire(name) {
    const value = randomUUID()
    try {
      return (await redis.set(name, value, 'PX', TTL_MS, 'NX')) === 'OK'
        ? { name, value }
        : undefined
    } catch {
      // The SET may still arrive, so its key is given back.
      await redis.eval(RELEASE, 1, name, value).catch(() => {})
      return onError(name)
    }
  },
  async release({ name, value }) {
    if (value !== undefined) await redis.eval(RELEASE, 1, name, value)
  },
})

/** Redis seems to be down: better twice than never. */
export const published = mutex((name) => ({ name }))
export const repaired = mutex(() => undefined)
