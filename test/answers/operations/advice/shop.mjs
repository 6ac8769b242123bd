// What the cases share: a counter of sales in PostgreSQL, and a payment provider.
import assert from 'node:assert/strict'
import { count, one, pool } from '../apps/lib.mjs'

export const tables = `CREATE TABLE stock (id int PRIMARY KEY, sold int, version int);
  CREATE TABLE orders (id int PRIMARY KEY, state text); INSERT INTO stock VALUES (1, 0, 0)`

export const ADD = 'UPDATE stock SET sold = sold + 1'
export const read = async (db = pool, clause = '') =>
  (await db.query(`SELECT sold FROM stock ${clause}`)).rows[0].sold
export const write = async (sold, db = pool) =>
  void (await db.query('UPDATE stock SET sold = $1', [sold]))
export const sell = async (db, clause) => write((await read(db, clause)) + 1, db)
export const order = (n, db = pool) =>
  db.query('INSERT INTO orders VALUES ($1) ON CONFLICT DO NOTHING', [n])
export const orders = async (where = 'true') =>
  Number((await one(`SELECT count(*) FROM orders WHERE ${where}`)).count)

export const assertCounted = (jobs, written) => {
  const ok = count(jobs, 'ok')
  assert.ok(ok <= written && written <= ok + count(jobs, 'unknown'), `${ok} ok, ${written} written`)
}

/** An operation in which each job sells one item. */
export const selling = (job) => ({
  job,
  invariant: async (jobs) => assertCounted(jobs, await read()),
})

export const inTransaction = async (work, { begin = 'BEGIN', from = pool } = {}) => {
  const client = await from.connect()
  try {
    await client.query(begin)
    await work(client)
    await client.query('COMMIT')
  } finally {
    client.release(true)
  }
}

export const payments = ({ method, headers }, data) => {
  data.keys ??= []
  const key = headers['idempotency-key']
  if (method === 'POST' && !data.keys.includes(key)) data.keys.push(key)
  return { body: { charges: data.keys.length } }
}
export const charge = async (key) =>
  void (await fetch('http://payments/charges', {
    method: 'POST',
    headers: { 'idempotency-key': key },
  }))
export const charges = async () => (await (await fetch('http://payments/charges')).json()).charges

/** An operation before and after its advice. */
export const both = (operationOf) => [false, true].map(operationOf)
