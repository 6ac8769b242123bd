// A job of 30 long statements of Drizzle. Only its read and its write of the ledger belong together.
import assert from 'node:assert/strict'
import { eq } from 'drizzle-orm'
import { drizzle } from 'drizzle-orm/node-postgres'
import { integer, pgTable, text } from 'drizzle-orm/pg-core'
import { count, pool } from '../apps/lib.mjs'

const COLUMNS = 'id int PRIMARY KEY, cents int, customer_reference text, billing_address text'
export const locksim = {
  tables: `CREATE TABLE ledger (${COLUMNS}); CREATE TABLE draft (${COLUMNS});
           INSERT INTO ledger VALUES (1, 0, 'ACME', '1 Main Street')`,
}

const tableOf = (name) =>
  pgTable(name, {
    id: integer(),
    cents: integer(),
    reference: text('customer_reference'),
    address: text('billing_address'),
  })
const [db, ledger, draft] = [drizzle(pool), tableOf('ledger'), tableOf('draft')]

const writeDrafts = async (first) => {
  for (let id = first; id < first + 7; id++) {
    await db.select().from(draft).where(eq(draft.id, id))
    await db.insert(draft).values({ id, cents: 5, reference: 'ACME', address: '1 Main Street' })
  }
}

export const job = async (n) => {
  const [{ cents }] = await db.select().from(ledger).where(eq(ledger.id, 1))
  await writeDrafts(100 * n)
  const total = { cents: cents + 70 }
  await db.update(ledger).set(total).where(eq(ledger.id, 1))
  await writeDrafts(100 * n + 50)
}

export const invariant = async (jobs) => {
  const [{ cents }] = await db.select().from(ledger)
  assert.ok(cents >= 70 * count(jobs, 'ok'))
}
