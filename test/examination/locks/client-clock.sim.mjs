// Mistake: the clocks of the clients decide on expiry, so one that is ahead takes a live lock. Repair: now() of the database.
import { randomUUID } from 'node:crypto'
import pg from 'pg'

const pool = new pg.Pool({
  connectionString: 'postgres://app@postgres/app',
  query_timeout: 5_000,
  connectionTimeoutMillis: 5_000,
})
pool.on('error', () => {})
pool.on('connect', (client) => client.on('error', () => {}))

export const locksim = {
  tables: 'CREATE TABLE locks (name text PRIMARY KEY, owner text, expires_at timestamptz)',
}

export const acquire = async (name) => {
  const owner = randomUUID()
  const { rowCount } = await pool.query(
    `INSERT INTO locks VALUES ($1, $2, $3) ON CONFLICT (name) DO UPDATE SET owner = $2, expires_at = $3 WHERE locks.expires_at < $4`,
    [name, owner, new Date(Date.now() + 10_000), new Date()],
  )
  return rowCount === 1 && { name, owner }
}
export const release = ({ name, owner }) =>
  pool.query('DELETE FROM locks WHERE name = $1 AND owner = $2', [name, owner])
