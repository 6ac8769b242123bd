// Mistake: it polls inside one transaction, where now() stands still: a waiter never sees an expiry, and its own lease is short. Repair: clock_timestamp(), or no transaction.
import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import pg from 'pg'

const pool = new pg.Pool({
  connectionString: 'postgres://app@postgres/app',
  query_timeout: 5_000,
  connectionTimeoutMillis: 5_000,
})
pool.on('error', () => {})
pool.on('connect', (client) => client.on('error', () => {}))

export const locksim = {
  tables: `CREATE TABLE locks (name text PRIMARY KEY, owner text, expires_at timestamptz); INSERT INTO locks (name) VALUES ('job')`,
}

const TAKE = `UPDATE locks SET owner = $1, expires_at = now() + interval '10 seconds' WHERE name = 'job' AND (owner IS NULL OR expires_at < now())`
export const acquire = async () => {
  const owner = randomUUID()
  const client = await pool.connect()
  try {
    await client.query('BEGIN')
    while ((await client.query(TAKE, [owner])).rowCount === 0) await sleep(500)
    await client.query('COMMIT')
    client.release()
    return owner
  } catch (error) {
    client.release(true)
    throw error
  }
}
export const release = (owner) =>
  pool.query(`UPDATE locks SET owner = NULL, expires_at = NULL WHERE name = 'job' AND owner = $1`, [
    owner,
  ])
