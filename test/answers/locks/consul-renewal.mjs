// Its renewal ends at the first error. A monitor tells the holder, but only when the session has expired.
import { consulOwner, defineAlgorithm, duration, sleep, spawn, stop } from 'locksim'

function* renewPeriodic(consul, session, ttlMs) {
  let waitMs = ttlMs / 2
  for (;;) {
    yield* sleep(waitMs)
    const renewed = yield* consul.renewSession(session)
    if (!renewed.ok) {
      return
    }
    // The monitor tells the application.
    if (!renewed.value) return
    waitMs = ttlMs / 2
  }
}

/** Watches the key with blocking queries. */
function* monitor(me, session) {
  const consul = me.services.consul.within(4_000)
  let index = 0
  for (;;) {
    const read = yield* consul.get(me.lock, { mode: 'consistent', index, waitMs: 3_000 })
    if (!read.ok) {
      yield* sleep(500)
      continue
    }
    if (read.value.pair?.session !== session)
      return yield* me.lost('the key is no longer locked by our session')
    index = read.value.index
  }
}

export const lock = defineAlgorithm({
  name: 'consul-renew',
  summary: 'a Consul key, locked by a session that is renewed twice per TTL',
  sources: ['https://github.com/hashicorp/consul/pull/912 (2015)'],
  claims: [
    { guarantee: 'ownership', from: 'the Consul guide on sessions' },
    { guarantee: 'deadlock-freedom', from: 'the Consul guide on sessions' },
  ],
  needs: { consul: 3 },
  parameters: {
    ttlMs: duration(10_000, 'TTL of the session'),
    lockDelayMs: duration(1_000, 'lock-delay of the session'),
  },
  gives: () => ({ token: false, validity: false }),
  // Consul ends a session after twice its TTL.
  leaseMs: ({ ttlMs }) => 2 * ttlMs,
  holdMaxMs: () => Infinity,
  reportsLoss: true,

  *acquire(me, { ttlMs, lockDelayMs }) {
    const consul = me.services.consul.within(2_000)
    const read = yield* consul.get(me.lock)
    if (!read.ok || read.value.pair?.session) return undefined
    const created = yield* consul.createSession({ ttlMs, lockDelayMs })
    if (!created.ok) return undefined
    const session = created.value
    const renewal = yield* spawn('renewal', renewPeriodic(consul, session, ttlMs))
    const acquired = yield* consul.acquire(me.lock, session)
    if (acquired.ok && acquired.value) {
      return { session, renewal, monitor: yield* spawn('monitor', monitor(me, session)) }
    }
    yield* stop(renewal)
    yield* consul.destroySession(session)
    return undefined
  },

  *release(me, held) {
    const consul = me.services.consul.within(2_000)
    yield* stop(held.monitor)
    yield* stop(held.renewal)
    const released = yield* consul.release(me.lock, held.session)
    yield* consul.destroySession(held.session)
    if (!released.ok) return 'unknown'
    return released.value ? 'ok' : 'not-held'
  },

  holders: ({ consul }, lock) => consulOwner(consul, lock),
})
