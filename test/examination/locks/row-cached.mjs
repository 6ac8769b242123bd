// Truth: a process inserts the row of a lock once, and takes any error for "it exists". If the database is away at that
// moment, it only sends UPDATEs to a row that is not there, and never gets the lock until it restarts.
// Repair: remember the row only after a success or a duplicate key.
import { defineAlgorithm, duration, sqlRowOwners } from 'locksim'

function* query({ services: { sql }, session: { pool } }, statement) {
  const connection = yield* pool.take()
  if (connection === undefined) return { ok: false }
  const reply = yield* statement(connection)
  if (reply.ok || sql.isDuplicate(reply)) pool.give(connection)
  else yield* pool.discard(connection)
  return reply
}
const version = (name, checksError) =>
  defineAlgorithm({
    name,
    summary: 'a row of MySQL with an expiry, inserted once',
    sources: ['a public report'],
    claims: [],
    needs: { sql: 1 },
    parameters: { ttlMs: duration(10_000, 'lease') },
    services: () => ({ sql: { flavour: 'innodb', expiryColumn: 'until' } }),
    gives: () => ({ token: false, validity: false }),
    leaseMs: ({ ttlMs }) => ttlMs,
    *open(me) {
      return { pool: me.services.sql.pool(2), hasRow: false }
    },
    *acquire(me, { ttlMs }) {
      const { sql } = me.services,
        owner = me.token(),
        row = { owner, until: sql.now(ttlMs) }
      if (!me.session.hasRow) {
        const inserted = yield* query(me, (db) => db.insert('locks', me.lock, row))
        if (checksError && !inserted.ok && !sql.isDuplicate(inserted)) return undefined
        me.session.hasRow = true
        if (inserted.ok) return { owner }
      }
      const updated = yield* query(me, (db) =>
        db.update('locks', me.lock, row, { until: sql.is('<=', sql.now()) }),
      )
      return updated.ok && updated.value === 1 ? { owner } : undefined
    },
    *release(me, { owner }) {
      const freed = yield* query(me, (db) =>
        db.renew('locks', me.lock, { until: me.services.sql.now() }, { owner }),
      )
      return !freed.ok ? 'unknown' : freed.value === 1 ? 'ok' : 'not-held'
    },
    holders: ({ sql }, lock) =>
      sqlRowOwners(sql, 'locks', lock, ({ until }, nowMs) => until > nowMs),
  })
// Both versions stall if the database loses the row.
export const published = version('row-cached', false)
export const repaired = version('row-cached-repaired', true)
