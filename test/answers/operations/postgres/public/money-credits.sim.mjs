// Faulty: the statement locks the newest entry, but a rival only adds a row beside it.
// The waiter continues with the old entry, so one debit is missing from the running balance.
// After github.com/Climactic/laravel-credits/pull/20
import { rows } from '../db.mjs'

export const locksim = {
  tables: `CREATE TABLE entries (id serial PRIMARY KEY, owner int NOT NULL, amount int NOT NULL, running int NOT NULL);
    INSERT INTO entries (owner, amount, running) VALUES (1, 5000, 5000)`,
}
const DEBIT = `WITH tip AS (SELECT running FROM entries WHERE owner = 1 ORDER BY id DESC LIMIT 1 FOR UPDATE)
  INSERT INTO entries (owner, amount, running) SELECT 1, 0 - $1::int, running - $1::int FROM tip WHERE running >= $1::int`

export const job = (n) => rows(DEBIT, [10 + n])
export async function invariant() {
  let sum = 0
  return (await rows('SELECT amount, running FROM entries ORDER BY id')).every(
    (e) => (sum += e.amount) === e.running,
  )
}
