// A scheduler without `finally`: after one error its timer keeps the lock, and no job ever runs again.
import { Redis } from 'ioredis'

const FAULTY = true

const redis = new Redis('redis://redis', { commandTimeout: 2000 }).on('error', () => {})
const KEEP = `if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('pexpire', KEYS[1], ARGV[2]) end`

export const due = { everyMs: 60_000 }
export const withLock = async (name, work) => {
  const me = crypto.randomUUID()
  if (!(await redis.set(name, me, 'PX', 10_000, 'NX'))) return
  const timer = setInterval(() => redis.eval(KEEP, 1, name, me, 10_000).catch(() => {}), 3000)
  await (FAULTY ? work() : work().catch(console.error))
  clearInterval(timer)
  await redis.eval(KEEP, 1, name, me, 3000) // keeps late clients out
}
