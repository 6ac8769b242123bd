/** A correct lock of a transaction, whose work writes on its connection. */

import pg from 'pg'

const pool = new pg.Pool({ host: 'postgres', idleTimeoutMillis: 0 })
pool.on('error', () => {}).on('connect', (client) => client.on('error', () => {}))

export const locksim = { worksInTransaction: true }

export const withLock = async (_name, work) => {
  const client = await pool.connect()
  let isBroken = false
  try {
    await client.query('BEGIN')
    await client.query('SELECT pg_advisory_xact_lock(1)')
    await work(client)
    await client.query('COMMIT')
  } catch (error) {
    await client.query('ROLLBACK').catch(() => (isBroken = true))
    throw error
  } finally {
    client.release(isBroken)
  }
}
