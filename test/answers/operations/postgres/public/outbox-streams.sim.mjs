// Correct: relays skip locked rows, but take only the oldest message of a stream. A message in flight stays visible
// and holds back its successors, and producers of one stream commit in the order of their versions.
// After github.com/AlexeyRaga/kafkaflow-contrib/issues/24 (the problem; the remedy differs)
import { rows, transaction } from '../db.mjs'

export const locksim = {
  tables: `CREATE TABLE streams (id int PRIMARY KEY, version int); INSERT INTO streams VALUES (0, 2);
    CREATE TABLE outbox (id serial PRIMARY KEY, stream int, version int); INSERT INTO outbox (stream, version) VALUES (0, 1), (0, 2);
    CREATE TABLE delivered (id serial PRIMARY KEY, stream int, version int)`,
}
export async function job(n) {
  await rows(
    `WITH s AS (INSERT INTO streams VALUES ($1, 1) ON CONFLICT (id) DO UPDATE SET version = streams.version + 1 RETURNING *)
    INSERT INTO outbox (stream, version) SELECT id, version FROM s`,
    [n % 3 ? 1 : 0],
  )
  await transaction(async (tx) => {
    const heads = await rows(
      `SELECT * FROM outbox o WHERE NOT EXISTS (SELECT 1 FROM outbox e WHERE e.stream = o.stream AND e.id < o.id)
      ORDER BY id LIMIT 2 FOR UPDATE SKIP LOCKED`,
      [],
      tx,
    )
    await tx.query('DELETE FROM outbox WHERE id = ANY($1::int[])', [heads.map((m) => m.id)])
    for (const m of heads)
      await tx.query('INSERT INTO delivered (stream, version) VALUES ($1, $2)', [
        m.stream,
        m.version,
      ])
  })
}
export async function invariant() {
  const all = [
    ...(await rows('SELECT * FROM delivered ORDER BY id')),
    ...(await rows('SELECT * FROM outbox ORDER BY id')),
  ]
  return (await rows('SELECT * FROM streams')).every((s) => {
    const own = all.filter((m) => m.stream === s.id)
    return own.length === s.version && own.every((m, i) => m.version === i + 1)
  })
}
