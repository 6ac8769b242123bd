// Correct: one Redis, a lease of 12 s that is renewed every 3 s, with fencing tokens.
import { randomUUID } from 'node:crypto'
import { Redis } from 'ioredis'

const redis = new Redis('redis://redis', { commandTimeout: 2_000, socketTimeout: 5_000 })
redis.on('error', () => {})

const take = async (name, owner) => {
  const script = `if redis.call('set', KEYS[1], ARGV[1], 'NX', 'PX', ARGV[2]) then
    return redis.call('incr', KEYS[2]) end return 0`
  try {
    return await redis.eval(script, 2, name, 'fence', owner, 12_000)
  } catch {
    return 0
  }
}

const keep = (held, lost) => {
  const script = `if redis.call('get', KEYS[1]) == ARGV[1] then
    return redis.call('pexpire', KEYS[1], ARGV[2]) end return 0`
  const beat = async () => {
    const renewed = await redis.eval(script, 1, held.name, held.owner, 12_000)
    if (renewed === 1) return
    clearInterval(held.timer)
    lost('taken')
  }
  held.timer = setInterval(() => beat().catch(() => {}), 3_000)
}

export const acquire = async (name, lost) => {
  const owner = randomUUID()
  const fence = await take(name, owner)
  if (fence === 0) return false
  const held = { name, owner, fence }
  keep(held, lost)
  return held
}

export const token = (held) => held.fence

export const release = async (held) => {
  const script = `if redis.call('get', KEYS[1]) == ARGV[1] then
    return redis.call('del', KEYS[1]) end return 0`
  clearInterval(held.timer)
  await redis.eval(script, 1, held.name, held.owner)
}
