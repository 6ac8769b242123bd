// One lock on a Redis key with a renewal, as real code. Each export has the mistake of the same export of `model.mjs`.
import { randomUUID } from 'node:crypto'
import { Redis } from 'ioredis'

const TTL = 10_000
const redis = new Redis('redis://redis', { commandTimeout: 1_000 }).on('error', () => {})
const ifOwn = (command) =>
  `if redis.call('get', KEYS[1]) == ARGV[1] then return ${command} end return 0`
const RENEW = ifOwn("redis.call('pexpire', KEYS[1], ARGV[2])")
const RELEASE = ifOwn("redis.call('del', KEYS[1])")

const renew = (name, owner, lost, mistake) => {
  const once = async () => {
    try {
      if ((await redis.eval(RENEW, 1, name, owner, TTL)) === 1 || mistake === 'ignoresLoss') return
      clearInterval(timer)
      lost('gone')
    } catch (error) {
      if (/MISCONF/.test(error.message) && mistake === 'stopsAtError') clearInterval(timer)
      if (mistake === 'ignoresLoss') lost('no answer')
    }
  }
  const timer = setInterval(() => void once(), TTL / 4)
  return timer
}

const lockWith = (mistake) => {
  let isBroken = false
  return {
    async acquire(name, lost) {
      const owner = randomUUID()
      if (isBroken) return undefined
      const ttl = mistake === 'twoSteps' ? [] : ['PX', TTL]
      const stored = await redis.set(name, owner, ...ttl, 'NX').catch((error) => {
        isBroken = mistake === 'staysBroken'
        return mistake === 'goesOnAfterError' && /^(OOM|MISCONF)/.test(error.message)
      })
      if (!stored) return undefined
      if (mistake === 'twoSteps') await redis.pexpire(name, TTL)
      if (mistake === 'lateValidity') return { name, owner, until: Date.now() + TTL }
      if (mistake === 'lateToken') return { name, owner, token: await redis.incr('fence') }
      return { name, owner, timer: renew(name, owner, lost, mistake) }
    },
    async release({ name, owner, timer }) {
      if (mistake !== 'stopsAfterRelease') clearInterval(timer)
      if (mistake === 'hangsInRelease') await new Promise(() => {})
      if (mistake === 'blindDelete') await redis.del(name)
      else await redis.eval(RELEASE, 1, mistake === 'otherKey' ? 'locks' : name, owner)
      clearInterval(timer)
    },
  }
}

export const correct = lockWith('none')
export const goesOnAfterError = lockWith('goesOnAfterError')
export const blindDelete = lockWith('blindDelete')
export const stopsAtError = lockWith('stopsAtError')
export const ignoresLoss = lockWith('ignoresLoss')
export const lateValidity = { ...lockWith('lateValidity'), validUntil: ({ until }) => until }
export const lateToken = { ...lockWith('lateToken'), token: ({ token }) => token }
export const twoSteps = lockWith('twoSteps')
export const otherKey = lockWith('otherKey')
export const stopsAfterRelease = lockWith('stopsAfterRelease')
export const staysBroken = lockWith('staysBroken')
export const hangsInRelease = lockWith('hangsInRelease')

export const clientClock = {
  ...correct,
  async acquire(name) {
    const owner = randomUUID()
    const script =
      "if redis.call('set', KEYS[1], ARGV[1], 'NX') then return redis.call('pexpireat', KEYS[1], ARGV[2]) end return 0"
    return (await redis.eval(script, 1, name, owner, Date.now() + TTL)) === 1 && { name, owner }
  },
}

const blocking = new Redis('redis://redis', { lazyConnect: true }).on('error', () => {})
export const waitsInWork = { ...correct, work: () => blocking.blpop('filled after the release', 0) }

export const releasesDueWork = { ...correct, due: { everyMs: 60_000 } }

export const claimsFairShare = { ...correct, locksim: { claims: ['starvation'] } }
