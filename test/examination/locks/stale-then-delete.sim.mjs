// Defect: it reads that the row is stale, and deletes it by name alone, so the second of two waiters deletes the row of the first. Repair: repeat the condition in the DELETE.
import { randomUUID } from 'node:crypto'
import pg from 'pg'

const pool = new pg.Pool({
  connectionString: 'postgres://app@postgres/app',
  query_timeout: 5_000,
  connectionTimeoutMillis: 5_000,
})
pool.on('error', () => {}).on('connect', (client) => client.on('error', () => {}))

export const locksim = {
  tables:
    'CREATE TABLE locks (name text PRIMARY KEY, owner text, locked_at timestamptz DEFAULT now())',
}
export const acquire = async (name) => {
  const owner = randomUUID()
  const stale = await pool.query(
    `SELECT 1 FROM locks WHERE name = $1 AND locked_at < now() - interval '10 seconds'`,
    [name],
  )
  if (stale.rowCount) await pool.query('DELETE FROM locks WHERE name = $1', [name])
  const { rowCount } = await pool.query(
    'INSERT INTO locks (name, owner) VALUES ($1, $2) ON CONFLICT DO NOTHING',
    [name, owner],
  )
  return rowCount === 1 && { name, owner }
}
export const release = ({ name, owner }) =>
  pool.query('DELETE FROM locks WHERE name = $1 AND owner = $2', [name, owner])
