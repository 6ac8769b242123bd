// After redisson/redisson#7272. A caller that stops waiting cancels a watchdog that has not started
// yet. The late reply starts it, and it renews the key for nobody. Two coincidences: the reply to a
// successful SET is 0.5 to 1 s late, and then the deletion that cleans up fails.
import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { Redis } from 'ioredis'

const FAULTY = true
const TTL_MS = 10_000
const FREE = `return redis.call('get', KEYS[1]) == ARGV[1] and redis.call('del', KEYS[1])`
const RENEW = `return redis.call('get', KEYS[1]) == ARGV[1] and redis.call('pexpire', KEYS[1], ARGV[2])`
const options = { commandTimeout: 1_000, socketTimeout: 3_000, maxRetriesPerRequest: 0 }
const redis = new Redis('redis://redis', options).on('error', console.error)

export async function acquire(name, lost) {
  const hold = { name, owner: randomUUID(), isOver: false }
  const renew = async () => {
    if (await redis.eval(RENEW, 1, name, hold.owner, TTL_MS)) return
    clearInterval(hold.watchdog)
    if (!hold.isOver) lost('the lease has ended')
  }
  const take = async () => {
    if (!(await redis.set(name, hold.owner, 'PX', TTL_MS, 'NX'))) return 'busy'
    if (FAULTY || !hold.isOver)
      hold.watchdog = setInterval(() => renew().catch(console.error), TTL_MS / 5)
    return 'taken'
  }
  const result = await Promise.race([take().catch(console.error), sleep(500)])
  if (result === 'taken') return hold
  if (result !== 'busy') await release(hold)
  return undefined
}

export async function release(hold) {
  hold.isOver = true
  clearInterval(hold.watchdog)
  await redis.eval(FREE, 1, hold.name, hold.owner)
}
