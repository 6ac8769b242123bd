/** Correct locks whose acquire waits: for a list, a message or a timer, or for its turn in the process. */

import { setTimeout as sleep } from 'node:timers/promises'
import { Redis } from 'ioredis'

const TTL_MS = 5_000
const redis = new Redis('redis://redis', { socketTimeout: 15_000 }).on('error', () => {})
const RELEASE = `if redis.call('get', KEYS[1]) ~= ARGV[1] then return 0 end
  redis.call('del', KEYS[1], KEYS[2]) redis.call('lpush', KEYS[2], 1)
  return redis.call('publish', 'freed', KEYS[1])`

const take = async (name) => {
  const owner = crypto.randomUUID()
  return (await redis.set(name, owner, 'PX', TTL_MS, 'NX')) && { name, owner }
}
const release = ({ name, owner }) => redis.eval(RELEASE, 2, name, `${name}:freed`, owner)

const withSecondClient = (acquire) => async (name) => {
  const second = redis.duplicate().on('error', () => {})
  try {
    return await acquire(name, second)
  } finally {
    second.disconnect()
  }
}

export const pops = {
  acquire: withSecondClient(async (name, second) => {
    for (;;) {
      const held = await take(name)
      if (held) return held
      await second.brpop(`${name}:freed`, TTL_MS / 1_000)
    }
  }),
  release,
}

export const listens = {
  acquire: withSecondClient(async (name, second) => {
    await second.subscribe('freed')
    for (;;) {
      const freed = new Promise((resolve) => second.once('message', resolve))
      const held = await take(name)
      if (held) return held
      await Promise.race([freed, sleep(TTL_MS)])
    }
  }),
  release,
}

export const sleeps = {
  async acquire(name) {
    for (;;) {
      const held = await take(name)
      if (held) return held
      await sleep(500)
    }
  },
  release,
}

let turn = Promise.resolve()
export const takesTurns = {
  async acquire(name) {
    const before = turn
    let passOn
    turn = new Promise((resolve) => (passOn = resolve))
    await before
    const held = await take(name).finally(passOn)
    return held
  },
  release,
}

const RENEW = `redis.call('set', KEYS[1], ARGV[1], 'NX')
  if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('pexpire', KEYS[1], ${TTL_MS}) end`

export const notesStart = {
  async acquire(name) {
    const held = await take(name)
    if (!held) return undefined
    const renew = () => void redis.eval(RENEW, 1, name, held.owner).catch(() => {})
    const timer = setInterval(renew, TTL_MS / 4)
    try {
      await redis.set('last-start', Date.now())
      return { ...held, timer }
    } catch (error) {
      await release(held).catch(() => {})
      clearInterval(timer)
      throw error
    }
  },
  release(held) {
    clearInterval(held.timer)
    return release(held)
  },
}
