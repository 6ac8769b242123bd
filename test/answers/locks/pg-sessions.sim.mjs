/** Locks of a session or a transaction on the real client `pg`. */

import pg from 'pg'

const connectionString = 'postgres://app@postgres/app'
const pool = new pg.Pool({ connectionString })
pool.on('error', () => {})
pool.on('connect', (client) => client.on('error', () => {}))

export const locksim = {
  tables: "CREATE TABLE locks (name text PRIMARY KEY); INSERT INTO locks VALUES ('lock')",
}

/** A connection for each hold. */
export const advisory = {
  async acquire() {
    const client = new pg.Client(connectionString)
    client.on('error', () => {})
    await client.connect()
    await client.query('SELECT pg_advisory_lock(42)')
    return client
  },
  async release(client) {
    await client.query('SELECT pg_advisory_unlock(42)')
    await client.end()
  },
}

/** The pool closes the idle connection after 10 s, and may send the unlock on another one. */
export const pooled = {
  acquire: async () => (await pool.query('SELECT pg_try_advisory_lock(42) AS ok')).rows[0].ok,
  release: async () => (await pool.query('SELECT pg_advisory_unlock(42) AS ok')).rows[0].ok,
}

const inTransaction = (statement) => ({
  async acquire() {
    const client = await pool.connect()
    try {
      await client.query('BEGIN')
      await client.query(statement)
      return client
    } catch (error) {
      client.release(true)
      throw error
    }
  },
  async release(client) {
    try {
      await client.query('COMMIT')
      client.release()
    } catch {
      client.release(true)
    }
  },
})

export const xact = inTransaction('SELECT pg_advisory_xact_lock(42)')
export const forUpdate = inTransaction("SELECT * FROM locks WHERE name = 'lock' FOR UPDATE")
