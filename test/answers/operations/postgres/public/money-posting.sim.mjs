// Correct: transfers run in opposite directions and are retried blindly, but the upsert takes its accounts
// in sorted order, and only if the same statement was the first to record the reference.
// After github.com/tiana-code/fincore-engine/pull/158
import { rows } from '../db.mjs'

export const locksim = {
  tables: `CREATE TABLE postings (ref int PRIMARY KEY, payer int, payee int, cents int);
    CREATE TABLE balances (account int PRIMARY KEY, cents int NOT NULL)`,
}
const POST = `WITH p AS (INSERT INTO postings VALUES ($1, $2, $3, $4) ON CONFLICT DO NOTHING RETURNING *),
  legs AS (SELECT payer AS account, -cents AS delta FROM p UNION ALL SELECT payee, cents FROM p)
  INSERT INTO balances SELECT account, delta FROM legs ORDER BY account
  ON CONFLICT (account) DO UPDATE SET cents = balances.cents + excluded.cents`

export async function job(n) {
  const ref = n % 4 === 3 ? n - 1 : n
  const values = [
    ref,
    ...[
      [3, 1],
      [1, 2],
      [2, 1],
      [3, 2],
      [2, 3],
    ][ref % 5],
    100 + ref,
  ]
  await rows(POST, values).catch(() => rows(POST, values))
  return ref
}
export async function invariant(jobs) {
  const postings = await rows('SELECT * FROM postings')
  const rest = [0, 0, 0, 0]
  for (const p of postings) {
    rest[p.payer] -= p.cents
    rest[p.payee] += p.cents
  }
  for (const b of await rows('SELECT * FROM balances')) rest[b.account] -= b.cents
  return (
    rest.every((r) => r === 0) &&
    jobs.every((j) => j.outcome !== 'ok' || postings.some((p) => p.ref === j.value))
  )
}
