// One lock on a Redis key with a renewal, as a model. Each export has the mistake of the same export of `real.sim.mjs`.
import { clock, defineAlgorithm, receive, redisOwners, sleep, spawn, stop } from 'locksim'

const TTL = 10_000

function* renew(me, owner, mistake) {
  for (;;) {
    yield* sleep(TTL / 4)
    const renewed = yield* me.services.redis.primary.expireIfEquals(me.lock, owner, TTL)
    if (
      !renewed.ok &&
      renewed.why === 'refused' &&
      renewed.code.startsWith('MISCONF') &&
      mistake === 'stopsAtError'
    )
      return
    if (renewed.ok && renewed.value === 0 && mistake !== 'ignoresLoss')
      return yield* me.lost('gone')
    if (!renewed.ok && mistake === 'ignoresLoss') yield* me.lost('no answer')
  }
}

const lockWith = (mistake) =>
  defineAlgorithm({
    name: `model-${mistake}`,
    summary: mistake,
    sources: ['a test'],
    claims: [],
    needs: { redis: 1 },
    parameters: {},
    gives: () => ({ token: mistake === 'lateToken', validity: mistake === 'lateValidity' }),
    leaseMs: () => TTL,
    *open() {
      return { isBroken: false }
    },
    *acquire(me) {
      const redis = me.services.redis.primary
      const owner = me.token()
      if (me.session.isBroken) return undefined
      const ttl = mistake === 'twoSteps' ? undefined : TTL
      const stored = yield* redis.setIfAbsent(me.lock, owner, ttl)
      if (!stored.ok && mistake === 'staysBroken') me.session.isBroken = true
      const isFull = !stored.ok && /^(OOM|MISCONF)/.test(stored.code)
      if (!(stored.ok && stored.value) && !(isFull && mistake === 'goesOnAfterError'))
        return undefined
      if (mistake === 'twoSteps') yield* redis.pexpire(me.lock, TTL)
      if (mistake === 'lateValidity') return { owner, validUntilMs: (yield* clock()) + TTL }
      if (mistake === 'lateToken') {
        const counted = yield* redis.incr('fence')
        return counted.ok ? { owner, token: counted.value } : undefined
      }
      return { owner, task: yield* spawn('renewal', renew(me, owner, mistake)) }
    },
    *release(me, { owner, task }) {
      const redis = me.services.redis.primary
      if (task && mistake !== 'stopsAfterRelease') yield* stop(task)
      if (mistake === 'hangsInRelease') yield* receive(redis.messages('released'))
      const deleted = yield* mistake === 'blindDelete'
        ? redis.del(me.lock)
        : redis.deleteIfEquals(mistake === 'otherKey' ? 'locks' : me.lock, owner)
      if (!deleted.ok) return 'unknown'
      if (task) yield* stop(task)
      return deleted.value === 1 ? 'ok' : 'not-held'
    },
    holders: ({ redis }, lock) => redisOwners(redis, lock),
  })

export const correct = lockWith('none')
export const goesOnAfterError = lockWith('goesOnAfterError')
export const blindDelete = lockWith('blindDelete')
export const stopsAtError = lockWith('stopsAtError')
export const ignoresLoss = lockWith('ignoresLoss')
export const lateValidity = lockWith('lateValidity')
export const lateToken = lockWith('lateToken')
export const twoSteps = lockWith('twoSteps')
export const otherKey = lockWith('otherKey')
export const stopsAfterRelease = lockWith('stopsAfterRelease')
export const staysBroken = lockWith('staysBroken')
export const hangsInRelease = lockWith('hangsInRelease')

export const clientClock = defineAlgorithm({
  ...correct,
  name: 'model-clientClock',
  *acquire(me) {
    const owner = me.token()
    const script =
      "if redis.call('set', KEYS[1], ARGV[1], 'NX') then return redis.call('pexpireat', KEYS[1], ARGV[2]) end return 0"
    const until = Math.floor(yield* clock()) + TTL
    const taken = yield* me.services.redis.primary.eval(script, [me.lock], [owner, until])
    return taken.ok && taken.value === 1 ? { owner } : undefined
  },
})

export const waitsInWork = defineAlgorithm({
  ...correct,
  name: 'model-waitsInWork',
  *work(me) {
    yield* me.services.redis.primary.blpop(['filled after the release'], 0)
  },
})

export const releasesDueWork = defineAlgorithm({
  ...correct,
  name: 'model-releasesDueWork',
  due: { everyMs: 60_000 },
})

export const claimsFairShare = defineAlgorithm({
  ...correct,
  name: 'model-claimsFairShare',
  claims: [{ guarantee: 'starvation', from: 'a test' }],
})
