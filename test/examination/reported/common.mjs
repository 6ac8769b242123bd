// What the models of this folder share.
import { monotonic, redisOwners, sleep } from 'locksim'

export const TTL_MS = 10_000

/** The fields of a lease on one Redis key, which a model may override. */
export const basics = (name, source) => ({
  name,
  summary: `a lock after ${source}`,
  sources: [source],
  claims: [],
  needs: { redis: 1 },
  parameters: {},
  gives: () => ({ token: false, validity: false }),
  leaseMs: () => TTL_MS,
  holders: ({ redis }, lock) => redisOwners(redis, lock),
})

/** The fields of a scheduler that takes each minute once and releases nothing. */
export const everyMinute = {
  due: { everyMs: 60_000 },
  gives: () => ({ token: false, validity: false, perDueTime: true }),
  leaseMs: () => Infinity,
  *release() {
    return 'ok'
  },
}

export const outcome = (reply) => (!reply.ok ? 'unknown' : reply.value ? 'ok' : 'not-held')

/** Runs one statement on a connection of its own. */
export function* query(me, statement) {
  const connection = me.services.sql.connect()
  const reply = yield* statement(connection)
  yield* connection.close()
  return reply
}

/** Renews a lease, also after errors, and reports its loss. */
export function* keepAlive(me, askedMs, renew, endsOnError = false) {
  let renewedMs = askedMs
  for (;;) {
    yield* sleep(TTL_MS / 5)
    const nowMs = yield* monotonic()
    if (nowMs - renewedMs >= TTL_MS) return yield* me.lost('no renewal for a whole lease')
    const reply = yield* renew()
    if (reply.ok && !reply.value) return yield* me.lost('the lease has ended')
    if (reply.ok) renewedMs = nowMs
    else if (endsOnError) return
  }
}
