// Correct: a row with a lease of 20 s that is renewed every 5 s, through a pool.
import { randomUUID } from 'node:crypto'
import pg from 'pg'

const timeouts = { query_timeout: 2_000, connectionTimeoutMillis: 2_000 }
const pool = new pg.Pool({ connectionString: 'postgres://app@postgres/app', ...timeouts })
pool.on('error', () => {}).on('connect', (client) => client.on('error', () => {}))

export const locksim = {
  tables: 'CREATE TABLE locks (name text PRIMARY KEY, owner text, expires_at timestamptz)',
}

const keep = (held, lost) => {
  const sql = `UPDATE locks SET expires_at = now() + interval '20 seconds'
    WHERE name = $1 AND owner = $2`
  const beat = async () => {
    const { rowCount } = await pool.query(sql, [held.name, held.owner])
    if (rowCount === 0) lost('taken')
  }
  held.timer = setInterval(() => beat().catch(() => {}), 5_000)
}

export const acquire = async (name, lost) => {
  const held = { name, owner: randomUUID() }
  const sql = `INSERT INTO locks VALUES ($1, $2, now() + interval '20 seconds')
    ON CONFLICT (name) DO UPDATE SET owner = excluded.owner, expires_at = excluded.expires_at
    WHERE locks.expires_at < now()`
  const result = await pool.query(sql, [name, held.owner])
  if (result.rowCount === 0) return false
  keep(held, lost)
  return held
}

export const release = async (held) => {
  clearInterval(held.timer)
  await pool.query('DELETE FROM locks WHERE name = $1 AND owner = $2', [held.name, held.owner])
}
