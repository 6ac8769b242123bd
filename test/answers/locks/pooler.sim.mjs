// Truth: behind PgBouncer in transaction mode, a lock of the session stays on a backend that the next client gets, too:
// two hold it at once, or the unlock misses it. No fault is needed. Repair: connect to PostgreSQL itself for the lock.
import pg from 'pg'

const version = (connectionString, pooler) => ({
  locksim: { service: { pooler } },
  async acquire() {
    const client = new pg.Client({ connectionString }).on('error', () => {})
    try {
      await client.connect()
      while (!(await client.query('SELECT pg_try_advisory_lock(7) AS ok')).rows[0].ok)
        await new Promise((wake) => setTimeout(wake, 500))
      return client
    } catch (error) {
      void client.end()
      throw error
    }
  },
  release: (client) => client.query('SELECT pg_advisory_unlock(7)').finally(() => client.end()),
})
export const published = version('postgres://app@pgbouncer:6432/app', 'transaction')
export const repaired = version('postgres://app@postgres/app', 'none')
export const unstated = { ...repaired, locksim: {} }
