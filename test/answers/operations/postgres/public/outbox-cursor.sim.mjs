// Correct: ids may commit out of order, but the consumer reads its ceiling under a table lock that waits for all
// open inserts. No lower id can appear later, and the cursor moves only from the value that was read.
// After github.com/kamu-data/kamu-cli/issues/1398 (the problem; the remedy differs)
import { count, rows, transaction } from '../db.mjs'

export const locksim = {
  tables: `CREATE TABLE outbox (id serial PRIMARY KEY, payload int); CREATE TABLE inbox (message int);
    CREATE TABLE consumers (id int PRIMARY KEY, seen int); INSERT INTO consumers VALUES (1, 0)`,
}
export async function job(n) {
  await transaction((tx) => tx.query('INSERT INTO outbox (payload) VALUES ($1), ($1)', [n]))
  const [{ top }] = await transaction(async (tx) => {
    await tx.query('LOCK TABLE outbox IN SHARE MODE')
    return rows('SELECT max(id) AS top FROM outbox', [], tx)
  })
  for (;;) {
    const [{ seen }] = await rows('SELECT seen FROM consumers WHERE id = 1')
    if (seen >= top) return
    await rows(
      `WITH moved AS (UPDATE consumers SET seen = $2 WHERE id = 1 AND seen = $1 RETURNING seen)
      INSERT INTO inbox SELECT o.id FROM outbox o, moved WHERE o.id > $1 AND o.id <= moved.seen`,
      [seen, top],
    )
  }
}
export async function invariant(jobs) {
  const due = await rows(
    'SELECT id FROM outbox WHERE id <= (SELECT seen FROM consumers) ORDER BY id',
  )
  const got = await rows('SELECT message FROM inbox ORDER BY message')
  return (
    got.length >= 2 * count(jobs, 'ok') &&
    got.length === due.length &&
    due.every((m, i) => m.id === got[i].message)
  )
}
