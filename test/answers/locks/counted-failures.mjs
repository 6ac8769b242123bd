// A renewed key whose holder gives up after three failed renewals. `ignoresRefusal` says nothing if the key belongs to another client.
import { defineAlgorithm, redisOwners, sleep, spawn, stop } from 'locksim'

const TTL = 10_000

function* renew(me, owner, heedsRefusal) {
  const redis = me.services.redis.primary.within(TTL / 10)
  for (let failures = 0; failures < 3;) {
    yield* sleep(TTL / 4)
    const renewed = yield* redis.expireIfEquals(me.lock, owner, TTL)
    if (heedsRefusal && renewed.ok && renewed.value === 0) return yield* me.lost('not our key')
    failures = renewed.ok ? 0 : failures + 1
  }
  yield* me.lost('three renewals have failed')
}

const lockWith = (name, heedsRefusal) =>
  defineAlgorithm({
    name,
    summary: 'one key that is renewed',
    sources: ['a test'],
    claims: [],
    needs: { redis: 1 },
    parameters: {},
    gives: () => ({ token: false, validity: false }),
    leaseMs: () => TTL,
    holdMaxMs: () => Infinity,
    *acquire(me) {
      const owner = me.token()
      const stored = yield* me.services.redis.primary.setIfAbsent(me.lock, owner, TTL)
      if (!stored.ok || !stored.value) return undefined
      return { owner, renewal: yield* spawn('renewal', renew(me, owner, heedsRefusal)) }
    },
    *release(me, { owner, renewal }) {
      yield* stop(renewal)
      const deleted = yield* me.services.redis.primary.deleteIfEquals(me.lock, owner)
      if (!deleted.ok) return 'unknown'
      return deleted.value === 1 ? 'ok' : 'not-held'
    },
    holders: ({ redis }, lock) => redisOwners(redis, lock),
  })

export const ignoresRefusal = lockWith('ignores-refusal', false)
export const correct = lockWith('counts-failures', true)
