// Forms of withLock around one renewed lease. The comment on each says what is true.
import { setTimeout as delay } from 'node:timers/promises'
import { Redis } from 'ioredis'

const redis = new Redis('redis://redis').on('error', () => {})
const ifOwner = (call) =>
  `return redis.call('get', KEYS[1]) == ARGV[1] and redis.call(${call}) or 0`

const take = async (name) => {
  const owner = crypto.randomUUID()
  if (!(await redis.set(name, owner, 'PX', 9_000, 'NX'))) return undefined
  const loss = new AbortController()
  const renew = async () => {
    if (!(await redis.eval(ifOwner("'pexpire', KEYS[1], 9000"), 1, name, owner))) loss.abort()
  }
  const timer = setInterval(() => renew().catch(() => {}), 3_000)
  const free = async () => {
    clearInterval(timer)
    await redis.eval(ifOwner("'del', KEYS[1]"), 1, name, owner).catch(() => {})
  }
  return { signal: loss.signal, free }
}

const guarded = async (name, work) => {
  const held = await take(name)
  try {
    return held && (await work(held.signal))
  } finally {
    await held?.free()
  }
}

// Correct.
export const withSignal = { withLock: guarded }
// Correct: failed work is repeated under the same lock, and then under a new one.
export const repeatsInside = {
  withLock: (name, work) => guarded(name, () => work().catch(() => work())),
}
export const repeatsOutside = {
  withLock: (name, work) => guarded(name, work).catch(() => guarded(name, work)),
}
// Failed work keeps the lock, and its renewal.
export const noFinally = {
  async withLock(name, work) {
    const held = await take(name)
    if (held === undefined) return
    await work()
    await held.free()
  },
}
// The fallback for an error of Redis also repeats failed work, without the lock.
export const fallsBack = { withLock: (name, work) => guarded(name, work).catch(() => work()) }
// A full Redis lets everybody in.
export const goesOnWhenFull = {
  withLock: (name, work) =>
    guarded(name, work).catch((error) => (error.message.startsWith('OOM') ? work() : undefined)),
}
// A timeout releases the lock, and does not stop the work.
export const timesOut = {
  withLock: (name, work) => guarded(name, () => Promise.race([work(), delay(5_000)])),
}
// Correct: the same timeout stops the work.
export const abortsInTime = {
  withLock: (name, work) =>
    guarded(name, (lost) => {
      const signal = AbortSignal.any([lost, AbortSignal.timeout(5_000)])
      return Promise.race([work({ signal }), delay(5_000)])
    }),
}
// Its signal never fires.
export const deadSignal = {
  withLock: (name, work) => guarded(name, () => work(new AbortController().signal)),
}
// After a response with an error it returns early, and leaves its key until that expires.
export const returnsEarly = {
  services: { payments: () => ({ status: 200 }) },
  work: () => fetch('http://payments/charge', { method: 'POST' }),
  async withLock(name, work) {
    const owner = crypto.randomUUID()
    if (!(await redis.set(name, owner, 'PX', 9_000, 'NX'))) return
    const { ok } = await work().catch(() => ({}))
    if (ok !== false) await redis.eval(ifOwner("'del', KEYS[1]"), 1, name, owner)
  },
}
