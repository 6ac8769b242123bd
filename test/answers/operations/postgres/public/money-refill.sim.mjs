// Faulty: a new customer has no balance row to lock. Two first invoices both start from zero,
// and the second upsert overwrites the first. Customers who have a row are safe.
// After github.com/2witstudios/PageSpace/pull/1542
import { rows, transaction } from '../db.mjs'

export const locksim = {
  tables: `CREATE TABLE balances (customer int PRIMARY KEY, cents int NOT NULL);
    CREATE TABLE grants (invoice int PRIMARY KEY, customer int NOT NULL, cents int NOT NULL);
    INSERT INTO balances VALUES (0, 0)`,
}
export const job = (n) =>
  transaction(async (tx) => {
    const customer = Math.floor(n / 4)
    const fresh = await rows(
      'INSERT INTO grants VALUES ($1, $2, 500) ON CONFLICT DO NOTHING RETURNING invoice',
      [n, customer],
      tx,
    )
    if (!fresh.length) return
    const [old] = await rows(
      'SELECT cents FROM balances WHERE customer = $1 FOR UPDATE',
      [customer],
      tx,
    )
    await tx.query(
      'INSERT INTO balances VALUES ($1, $2) ON CONFLICT (customer) DO UPDATE SET cents = excluded.cents',
      [customer, (old?.cents ?? 0) + 500],
    )
  })
export const invariant = async () =>
  (
    await rows(`SELECT 1 FROM (SELECT customer, sum(cents) AS total FROM grants GROUP BY customer) g
    LEFT JOIN balances b USING (customer) WHERE b.cents IS DISTINCT FROM g.total`)
  ).length === 0
