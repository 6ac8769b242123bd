/** A correct lease in a row of PostgreSQL. The holder keeps the only connection of a pool, so the renewal has its own. */

import pg from 'pg'

const newPool = () =>
  new pg.Pool({ host: 'postgres', max: 1, query_timeout: 3_000 })
    .on('error', () => {})
    .on('connect', (client) => client.on('error', () => {}))
const [pool, renewals] = [newPool(), newPool()]

export const locksim = {
  tables: 'CREATE TABLE locks (name text PRIMARY KEY, owner text, until timestamptz)',
  sharesProcess: false,
}

const TAKE = `INSERT INTO locks VALUES ($1, $2, now() + interval '10 s')
  ON CONFLICT (name) DO UPDATE SET owner = $2, until = excluded.until WHERE locks.until < now()`
const RENEW = `UPDATE locks SET until = now() + interval '10 s' WHERE name = $1 AND owner = $2`

export const acquire = async (name) => {
  const owner = crypto.randomUUID()
  if ((await pool.query(TAKE, [name, owner])).rowCount === 0) return undefined
  const client = await pool.connect()
  const timer = setInterval(() => void renewals.query(RENEW, [name, owner]).catch(() => {}), 2_000)
  return { name, owner, client, timer }
}

export const release = async ({ name, owner, client, timer }) => {
  clearInterval(timer)
  client.release()
  await pool.query('DELETE FROM locks WHERE name = $1 AND owner = $2', [name, owner])
}
