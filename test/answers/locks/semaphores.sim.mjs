/** Semaphores with two permits on ioredis. `semaphore-truth.ts` has their right answers. */

import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { Redis } from 'ioredis'
import { Semaphore } from 'redis-semaphore'

const redis = new Redis('redis://redis', { socketTimeout: 5_000 }).on('error', () => {})

export const locksim = { permits: 2 }

const NOW = `local time = redis.call('time') local now = time[1] * 1000 + math.floor(time[2] / 1000)`
const SWEEP = `${NOW} redis.call('zremrangebyscore', KEYS[1], '-inf', now - 10000)`
const ADD = `redis.call('zadd', KEYS[1], now, ARGV[1]) return redis.call('pexpire', KEYS[1], 10000)`
const upTo = (limit) =>
  `${SWEEP} if redis.call('zcard', KEYS[1]) >= ${limit} then return 0 end ${ADD}`

const scripted = (script, release = (id) => redis.zrem('permits', id)) => ({
  async acquire() {
    const id = randomUUID()
    return (await redis.eval(script, 1, 'permits', id)) === 1 && id
  },
  release,
})

export const sorted = scripted(upTo(2))
export const undeclared = { ...scripted(upTo(3)), locksim: {} }
export const oneTooMany = scripted(upTo(3))
export const oneTooFew = scripted(upTo(1))
export const deletesAll = scripted(upTo(2), () => redis.del('permits'))
export const removesNothing = scripted(upTo(2), (id) => redis.zrem('permits', `${id}!`))

export const inSeconds = scripted(`local now = redis.call('time')[1]
  redis.call('zremrangebyscore', KEYS[1], '-inf', now - 10)
  if redis.call('zcard', KEYS[1]) >= 2 then return 0 end ${ADD}`)

export const sharedTtl = scripted(
  `if redis.call('scard', KEYS[1]) >= 2 then return 0 end
  redis.call('sadd', KEYS[1], ARGV[1]) return redis.call('pexpire', KEYS[1], 10000)`,
  (id) => redis.srem('permits', id),
)

export const waitsWithSharedTtl = {
  ...sharedTtl,
  acquire: async () => (await sharedTtl.acquire()) || sleep(500).then(waitsWithSharedTtl.acquire),
}

export const checksThenAdds = {
  ...sorted,
  async acquire() {
    const holders = await redis.eval(`${SWEEP} return redis.call('zcard', KEYS[1])`, 1, 'permits')
    return holders < 2 && scripted(`${NOW} ${ADD}`).acquire()
  },
}

const RENEW = `${SWEEP} if not redis.call('zscore', KEYS[1], ARGV[1]) then return 0 end ${ADD}`
const held = new Map()
let timer
const renewAll = () => {
  for (const [id, lost] of held)
    redis.eval(RENEW, 1, 'permits', id).then(
      (isHeld) => isHeld || lost('expired'),
      () => {},
    )
}

export const oneTimer = {
  async acquire(_name, lost) {
    timer ??= setInterval(renewAll, 3_000)
    const id = await sorted.acquire()
    if (id) held.set(id, lost)
    return id
  },
  release: (id) => held.delete(id) && sorted.release(id),
}

const DELETE_OWN = `if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end return 0`

export const slots = {
  async acquire() {
    const id = randomUUID()
    for (const key of ['slot:0', 'slot:1'])
      if (await redis.set(key, id, 'PX', 10_000, 'NX')) return { key, id }
    return undefined
  },
  release: ({ key, id }) => redis.eval(DELETE_OWN, 1, key, id),
}
export const slotsPlainDel = { ...slots, release: ({ key }) => redis.del(key) }

export const counter = {
  async acquire() {
    if ((await redis.incr('used')) <= 2) return true
    await redis.decr('used')
    return false
  },
  release: async () => void (await redis.decr('used')),
}
export const countsRefusals = { ...counter, acquire: async () => (await redis.incr('used')) <= 2 }

const POP = `if redis.call('setnx', KEYS[2], 'yes') == 1 then redis.call('rpush', KEYS[1], 'a', 'b') end
  return redis.call('lpop', KEYS[1])`

export const tokenList = {
  acquire: () => redis.eval(POP, 2, 'tokens', 'filled'),
  release: (token) => redis.rpush('tokens', token),
}

export const ofPackage = {
  // A refresh that fails also ends the process, which would be reported before the clock.
  locksim: { permits: 2, endsProcessOnLoss: true },
  async acquire(name, lost) {
    const semaphore = new Semaphore(redis, name, 2, { acquireAttemptsLimit: 1, onLockLost: lost })
    return (await semaphore.tryAcquire()) && semaphore
  },
  release: (semaphore) => semaphore.release(),
}
