// Locks whose holder is not the client that wrote the key. They are correct unless a comment names a mistake.
import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { Redis } from 'ioredis'

const redis = new Redis('redis://redis', { commandTimeout: 2_000, socketTimeout: 5_000 })
redis.on('error', () => {})
const NOW = `local t = redis.call('time') local now = t[1] * 1000 + math.floor(t[2] / 1000) `
const script = (text) => (owner) => redis.eval(NOW + text, 1, 'lock', owner)
const once = (take) => async () => {
  const owner = randomUUID()
  return (await take(owner)) === 1 && owner
}
const polling = (take) => async () => {
  const owner = randomUUID()
  while ((await take(owner)) !== 1) await sleep(300)
  return owner
}
const IS_MINE = `if string.sub(redis.call('get', KEYS[1]) or '', 1, 36) ~= ARGV[1] then return 0 end `
const free = script(`${IS_MINE} return redis.call('del', KEYS[1])`)

// Every client swaps its value in. One that finds another value puts that back, with a mark.
export const swaps = {
  acquire: once(
    script(`local left = redis.call('pttl', KEYS[1]) local old = redis.call('getset', KEYS[1], ARGV[1])
      if not old then return redis.call('pexpire', KEYS[1], 10000) end
      redis.call('set', KEYS[1], string.sub(old, 1, 36) .. '!', 'PX', math.max(left, 1)) return 0`),
  ),
  release: free,
}
// Mistake: the release does not compare the owner.
export const swapsAndDeletes = { ...swaps, release: () => redis.del('lock') }

// The release names the next holder, who only reads that.
const WAIT = `if redis.call('set', KEYS[1], ARGV[1], 'PX', 10000, 'NX') then redis.call('del', 'next') return 1 end
  if redis.call('get', KEYS[1]) == ARGV[1] and redis.call('pttl', KEYS[1]) > 9500 then return 1 end
  redis.call('set', 'next', ARGV[1], 'PX', 1000, 'NX') return 0`
const PASS = `local heir = redis.call('getdel', 'next')
  if heir then redis.call('set', KEYS[1], heir, 'PX', 10000) else redis.call('del', KEYS[1]) end`
export const namesNext = { acquire: polling(script(WAIT)), release: script(IS_MINE + PASS) }
// Mistake: a late release passes on the lock of another client.
export const passesAny = { ...namesNext, release: script(PASS) }

// One timer writes the key again for all jobs of its process.
const kept = new Set()
const rewrite = script(`${IS_MINE} redis.call('set', KEYS[1], ARGV[1] .. now, 'PX', 10000)`)
setInterval(() => kept.forEach((owner) => rewrite(owner).catch(() => {})), 3_000)
const take = once(script(`return redis.call('set', KEYS[1], ARGV[1], 'PX', 10000, 'NX') and 1`))
export const oneTimer = {
  async acquire() {
    const owner = await take()
    if (owner) kept.add(owner)
    return owner
  },
  release: (owner) => (kept.delete(owner), free(owner)),
}

// The key has no TTL. A waiting client replaces a value that it has seen for a whole lease.
export const watches = {
  async acquire() {
    for (let seen, since; ; await sleep(250)) {
      const owner = randomUUID()
      const value = await redis.set('lock', owner, 'NX', 'GET')
      if (value === null) return owner
      if (value !== seen) [seen, since] = [value, performance.now()]
      else if (performance.now() - since >= 10_000) await free(seen)
    }
  },
  release: free,
}
