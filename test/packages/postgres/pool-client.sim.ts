/** An advisory lock on a client that is checked out of a pool of `pg` 8.23.1. Only the pool has a listener for errors. */

import pg from 'pg'

const pool = new pg.Pool({ connectionString: 'postgres://postgres@database/postgres' })
pool.on('error', () => undefined)

export const acquire = async (_: string, lost: (why: unknown) => void) => {
  const client = await pool.connect()
  try {
    await client.query('SELECT pg_advisory_lock(42)')
    return client
  } catch (error) {
    client.release(true)
    throw error
  }
}
export const release = (client: pg.PoolClient) =>
  client.query('SELECT pg_advisory_unlock(42)').finally(() => client.release(true))
