/** Each job pays the same invoice under a lock, unless it is paid. `after` adds an idempotency key. */

import assert from 'node:assert/strict'
import { pool, withLock } from './lock.mjs'

export const locksim = {
  tables: `CREATE TABLE invoices (id int PRIMARY KEY, paid boolean);
           INSERT INTO invoices VALUES (4711, false)`,
}

// Like a real provider, the stub ignores a charge whose key it knows.
export const services = {
  payments({ method, headers }, data) {
    const key = headers['idempotency-key'] ?? null
    data.keys ??= []
    if (method === 'POST' && (key === null || !data.keys.includes(key))) data.keys.push(key)
    return { body: { charges: data.keys.length } }
  },
}

const pay = (id, headers) =>
  withLock(`invoice:${id}`, async () => {
    const { rows } = await pool.query('SELECT paid FROM invoices WHERE id = $1', [id])
    if (rows[0].paid) return
    const { ok } = await fetch('http://payments/charges', { method: 'POST', headers })
    if (!ok) throw new Error('the charge has failed')
    await pool.query('UPDATE invoices SET paid = true WHERE id = $1', [id])
  })

const invariant = async () => {
  const { charges } = await (await fetch('http://payments/charges')).json()
  assert.ok(charges <= 1, `charged ${charges} times`)
}

export const before = { invariant, job: () => pay(4711, {}) }
export const after = { invariant, job: () => pay(4711, { 'idempotency-key': 'invoice-4711' }) }
