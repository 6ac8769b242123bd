// A leader on a session of Consul, whose renewal is answered with "no such session".
import { consulOwner, defineAlgorithm, duration, sleep, spawn, stop } from 'locksim'

function* renew(me, id, ttlMs, onEnd) {
  for (;;) {
    yield* sleep(ttlMs / 3)
    const renewed = yield* me.services.consul.within(ttlMs / 3).renewSession(id)
    if (!renewed.ok || renewed.value || onEnd === 'goes on') continue
    if (onEnd === 'tells') yield* me.lost('the session is gone')
    return
  }
}

const leader = (onEnd, more) =>
  defineAlgorithm({
    name: 'leader',
    summary: 'a leader on a session of Consul',
    sources: ['our service'],
    claims: [],
    needs: { consul: 1 },
    parameters: { ttlMs: duration(10_000, 'TTL of the session') },
    gives: () => ({ token: false, validity: false }),
    leaseMs: ({ ttlMs }) => 2 * ttlMs,
    holdMaxMs: () => Infinity,
    *acquire(me, { ttlMs }) {
      const consul = me.services.consul.within(3_000)
      const created = yield* consul.createSession({ ttlMs, lockDelayMs: 1_000 })
      if (!created.ok) return undefined
      const id = created.value
      const taken = yield* consul.acquire(me.lock, id, me.name)
      if (!taken.ok || !taken.value) return void (yield* consul.destroySession(id))
      return { id, renewal: yield* spawn('renewal', renew(me, id, ttlMs, onEnd)) }
    },
    *release(me, { id, renewal }) {
      yield* stop(renewal)
      const consul = me.services.consul.within(3_000)
      const released = yield* consul.release(me.lock, id)
      yield* consul.destroySession(id)
      return !released.ok ? 'unknown' : released.value ? 'ok' : 'not-held'
    },
    holders: ({ consul }, lock) => consulOwner(consul, lock),
    ...more,
  })

export const stepsDown = leader('tells')
// It leads on beside the next leader, and even keeps renewing.
export const leadsOn = leader('goes on')
// These have no way to report a loss, and only the last one is meant to.
export const silent = leader('stops')
export const declaredSilent = leader('goes on', { reportsLoss: false })
export const declaredToTell = leader('stops', { reportsLoss: true })
