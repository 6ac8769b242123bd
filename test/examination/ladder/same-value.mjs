// Two faults. Redlock keeps its value for all attempts, so the late clean-up of one attempt removes the votes of the next.
import { all, monotonic, redisMajorityOwners, sleep } from 'locksim'
import { lease, TTL } from './lease.mjs'
const FAULTY = true

const everywhere = (me, ask) =>
  all(me.services.redis.servers.map((server) => ask(server.within(50))))

export default lease({
  needs: { redis: 3 },
  *acquire(me) {
    let value = me.token()
    for (let attempt = 0; attempt < 3; attempt++) {
      if (!FAULTY) value = me.token()
      const startMs = yield* monotonic()
      const replies = yield* everywhere(me, (server) => server.setIfAbsent(me.lock, value, TTL))
      const votes = replies.filter((reply) => reply.value).length
      if (votes >= 2 && (yield* monotonic()) - startMs < TTL / 10) return { value }
      yield* everywhere(me, (server) => server.deleteIfEquals(me.lock, value))
      yield* sleep(100 + me.jitterMs(100))
    }
  },
  *release(me, { value }) {
    const replies = yield* everywhere(me, (server) => server.deleteIfEquals(me.lock, value))
    return replies.filter((reply) => reply.value === 1).length >= 2 ? 'ok' : 'unknown'
  },
  holders: ({ redis }, lock) => redisMajorityOwners(redis, lock),
})
