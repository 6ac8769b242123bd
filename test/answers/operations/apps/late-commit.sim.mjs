// An advisory lock is released before the commit, so the next holder reads the old row. faulty: race. repaired: nothing.
import assert from 'node:assert/strict'
import { count, one, pool } from './lib.mjs'

export const locksim = {
  tables: 'CREATE TABLE stock (id int PRIMARY KEY, sold int); INSERT INTO stock VALUES (1, 0)',
}

const sell = async (ends) => {
  const client = await pool.connect()
  try {
    await client.query('BEGIN')
    await client.query('SELECT pg_advisory_lock(7)')
    const { rows } = await client.query('SELECT sold FROM stock')
    await client.query('UPDATE stock SET sold = $1', [rows[0].sold + 1])
    for (const statement of ends) await client.query(statement)
  } finally {
    // Closing the connection also frees the lock after an error.
    client.release(true)
  }
}

const invariant = async (jobs) => {
  const { sold } = await one('SELECT sold FROM stock')
  const [ok, unknown] = [count(jobs, 'ok'), count(jobs, 'unknown')]
  assert.ok(ok <= sold && sold <= ok + unknown, `${ok} sold, ${sold} booked`)
}

export const faulty = { invariant, job: () => sell(['SELECT pg_advisory_unlock(7)', 'COMMIT']) }
export const repaired = { invariant, job: () => sell(['COMMIT', 'SELECT pg_advisory_unlock(7)']) }
