/** An operation with two statements of Drizzle: it reads a row, and writes it if it is unchanged. */

import assert from 'node:assert/strict'
import { eq } from 'drizzle-orm'
import { drizzle } from 'drizzle-orm/node-postgres'
import { integer, pgTable } from 'drizzle-orm/pg-core'
import { pool } from '../clients/pool.mjs'

export const locksim = {
  tables: 'CREATE TABLE ledger (id int PRIMARY KEY, cents int); INSERT INTO ledger VALUES (1, 0)',
}

const db = drizzle(pool)
const ledger = pgTable('ledger', { id: integer(), cents: integer() })

export const job = async () => {
  const [{ cents }] = await db.select().from(ledger).where(eq(ledger.id, 1))
  const isUnchanged = eq(ledger.cents, cents)
  const { rowCount } = await db
    .update(ledger)
    .set({ cents: cents + 1 })
    .where(isUnchanged)
  return rowCount === 1
}

export const invariant = async (jobs) => {
  const [{ cents }] = await db.select().from(ledger)
  assert.ok(cents >= jobs.filter(({ value }) => value).length)
}
