// After hashicorp/consul#912. The loop that renews the session ends silently at its first error,
// and the session expires under a working holder. Two coincidences: one renewal fails, and the work
// goes on for longer than the session survives.
import { consulOwner, defineAlgorithm, monotonic, spawn, stop } from 'locksim'
import { basics, keepAlive, outcome, TTL_MS } from './common.mjs'

const FAULTY = true

export default defineAlgorithm({
  ...basics('renewal-gives-up', 'hashicorp/consul#912'),
  needs: { consul: 3 },
  holdMaxMs: () => Infinity,
  holders: ({ consul }, lock) => consulOwner(consul, lock),

  *acquire(me) {
    const consul = me.services.consul.within(1_000)
    const askedMs = yield* monotonic()
    const created = yield* consul.createSession({ ttlMs: TTL_MS, lockDelayMs: 1_000 })
    if (!created.ok) return undefined
    const id = created.value
    const taken = yield* consul.acquire(me.lock, id)
    if (!taken.ok || !taken.value) {
      yield* consul.destroySession(id)
      return undefined
    }
    const renew = () => consul.renewSession(id)
    return { id, renewal: yield* spawn('renewal', keepAlive(me, askedMs, renew, FAULTY)) }
  },

  *release(me, { id, renewal }) {
    const consul = me.services.consul.within(1_000)
    yield* stop(renewal)
    const released = yield* consul.release(me.lock, id)
    yield* consul.destroySession(id)
    return outcome(released)
  },
})
