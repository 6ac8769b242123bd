// Truth: the scripts are loaded once. Redis forgets them when it restarts, and the handler for that tests the wrong
// thing: each acquire fails with NOSCRIPT until the application restarts. Repair: load them again on that error.
import { Redis } from 'ioredis'

const redis = new Redis('redis://redis').on('error', () => {})
const DELETE_MINE =
  "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end return 0"
const TAKE = "return redis.call('set', KEYS[1], ARGV[1], 'PX', 10000, 'NX')"

const version = (isForgotten) => {
  const hashes = new Map()
  const call = async (script, ...args) => {
    if (!hashes.has(script)) hashes.set(script, await redis.script('LOAD', script))
    return redis.evalsha(hashes.get(script), 1, ...args).catch((error) => {
      if (!isForgotten(error)) throw error
      return redis.eval(script, 1, ...args)
    })
  }
  return {
    async acquire(name) {
      const owner = crypto.randomUUID()
      return (await call(TAKE, name, owner)) && { name, owner }
    },
    release: ({ name, owner }) => call(DELETE_MINE, name, owner),
  }
}
export const published = version((error) => error.code === 'NOSCRIPT')
export const repaired = version((error) => error.message.startsWith('NOSCRIPT'))
