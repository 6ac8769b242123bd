// Truth: a statement of the work fails, which aborts the transaction. The unlock is refused with 25P02, the end of the
// transaction does not free a lock of the session, and the connection returns to the pool with it.
// Repair: pg_advisory_xact_lock.
import pg from 'pg'

const pool = new pg.Pool({ connectionString: 'postgres://app@postgres/app', idleTimeoutMillis: 0 })
pool.on('error', () => {}).on('connect', (client) => client.on('error', () => {}))

const version = (ofSession, statement = 'UPDATE steps SET done = done + 1') => ({
  locksim: {
    key: 'advisory lock 7',
    tables: 'CREATE TABLE steps (id int PRIMARY KEY, done int); INSERT INTO steps VALUES (1, 0)',
  },
  async acquire() {
    const client = await pool.connect()
    try {
      await client.query('BEGIN')
      await client.query(
        ofSession ? 'SELECT pg_advisory_lock(7)' : 'SELECT pg_advisory_xact_lock(7)',
      )
      return client
    } catch (error) {
      client.release(true)
      throw error
    }
  },
  work: (client) => client.query(statement),
  async release(client) {
    if (ofSession) await client.query('SELECT pg_advisory_unlock(7)').catch(() => {})
    await client.query('COMMIT').then(
      () => client.release(),
      () => client.release(true),
    )
  },
})
export const published = version(true)
export const repaired = version(false)
// The same with work that always fails, for somebody who already suspects the cause.
export const publishedFailing = version(true, 'INSERT INTO steps VALUES (1, 0)')
export const repairedFailing = version(false, 'INSERT INTO steps VALUES (1, 0)')
