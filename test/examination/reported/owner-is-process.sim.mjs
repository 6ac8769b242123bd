// After garrytan/gbrain#1778. The row names the process and not the acquisition, so an old handle
// deletes the row of a newer one. Two coincidences: a release comes after the end of its lease, and
// the job that has taken over runs in the same process.
import { randomUUID } from 'node:crypto'
import pg from 'pg'

const FAULTY = true
const PROCESS_ID = randomUUID()
const limits = { connectionTimeoutMillis: 2_000, query_timeout: 2_000 }
const pool = new pg.Pool({ host: 'postgres', ...limits }).on('error', console.error)
pool.on('connect', (client) => client.on('error', console.error))

export const locksim = {
  tables: 'CREATE TABLE locks (name text PRIMARY KEY, owner text, expires_at timestamptz)',
}

export async function acquire(name) {
  const owner = FAULTY ? PROCESS_ID : randomUUID()
  const { rowCount } = await pool.query(
    `INSERT INTO locks VALUES ($1, $2, now() + interval '20 seconds')
     ON CONFLICT (name) DO UPDATE SET owner = excluded.owner, expires_at = excluded.expires_at
     WHERE locks.expires_at < now()`,
    [name, owner],
  )
  return rowCount === 1 && { name, owner }
}

export const release = ({ name, owner }) =>
  pool.query('DELETE FROM locks WHERE name = $1 AND owner = $2', [name, owner])
