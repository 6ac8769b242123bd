// After AbsaOSS/pramen#787. A client that has read an expired row deletes it without a condition,
// as a review points out, and may hit the row of a new holder. Two coincidences: a holder leaves
// its row behind, and then two clients race to take it over.
import { defineAlgorithm, sqlRowOwners } from 'locksim'
import { basics, outcome, query, TTL_MS } from './common.mjs'

const FAULTY = true

export default defineAlgorithm({
  ...basics('forced-takeover', 'AbsaOSS/pramen#787'),
  needs: { sql: 1 },
  services: () => ({ sql: { expiryColumn: 'expires' } }),
  holders: ({ sql }, lock) =>
    sqlRowOwners(sql, 'tickets', lock, ({ expires }, nowMs) => expires > nowMs),

  *acquire(me) {
    const { sql } = me.services
    const owner = me.token()
    const insert = (db) => db.insert('tickets', me.lock, { owner, expires: sql.now(TTL_MS) })
    const inserted = yield* query(me, insert)
    if (!sql.isDuplicate(inserted)) return inserted.ok ? { owner } : undefined
    const expired = { expires: sql.is('<', sql.now()) }
    const found = yield* query(me, (db) => db.select('tickets', me.lock, expired))
    if (!found.ok || found.value.length === 0) return undefined
    yield* query(me, (db) => db.delete('tickets', me.lock, FAULTY ? undefined : expired))
    return (yield* query(me, insert)).ok ? { owner } : undefined
  },

  *release(me, { owner }) {
    return outcome(yield* query(me, (db) => db.delete('tickets', me.lock, { owner })))
  },
})
