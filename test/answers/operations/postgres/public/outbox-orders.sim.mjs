// Faulty: the row lock orders the versions, but now() is the start of the transaction. A job that begins first
// and locks second has the older timestamp, so the relay delivers its newer version too early.
// After github.com/namastack/namastack-outbox/issues/195
import { count, rows, transaction } from '../db.mjs'

export const locksim = {
  tables: `CREATE TABLE orders (id int PRIMARY KEY, version int); INSERT INTO orders VALUES (1, 0);
    CREATE TABLE outbox (id serial PRIMARY KEY, version int, created_at timestamptz DEFAULT now());
    CREATE TABLE delivered (id serial PRIMARY KEY, version int)`,
}
export async function job() {
  await transaction(async (tx) => {
    const [{ version }] = await rows(
      'UPDATE orders SET version = version + 1 WHERE id = 1 RETURNING version',
      [],
      tx,
    )
    await tx.query('INSERT INTO outbox (version) VALUES ($1)', [version])
  })
  await transaction(async (tx) => {
    await tx.query('SELECT pg_advisory_xact_lock(7)')
    await tx.query(`WITH batch AS (DELETE FROM outbox RETURNING *)
      INSERT INTO delivered (version) SELECT version FROM batch ORDER BY created_at, id`)
  })
}
export async function invariant(jobs) {
  const all = await rows('SELECT version FROM delivered ORDER BY id')
  return all.length >= count(jobs, 'ok') && all.every((d, i) => d.version === i + 1)
}
