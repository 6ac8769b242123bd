/** A correct advisory lock of a session. */

import pg from 'pg'

const pool = new pg.Pool({ host: 'postgres', idleTimeoutMillis: 0 })
pool.on('error', () => {}).on('connect', (client) => client.on('error', () => {}))

export const locksim = {
  tables: `CREATE TABLE fences (name text PRIMARY KEY, token bigint);
    INSERT INTO fences VALUES ('lock', 0);
    CREATE SEQUENCE fence`,
}

export const acquire = async () => {
  const client = await pool.connect()
  try {
    await client.query('SELECT pg_advisory_lock(1)')
    return client
  } catch (error) {
    client.release(true)
    throw error
  }
}

export const release = (client) =>
  client.query('SELECT pg_advisory_unlock(1)').then(
    () => client.release(),
    () => client.release(true),
  )
