/** An advisory lock that is taken with `pool.query` of `pg` 8.23.1. */

import pg from 'pg'

export const locksim = { sharesProcess: false }

const pool = new pg.Pool({ connectionString: 'postgres://postgres@database/postgres' })
pool.on('error', () => undefined)

export const acquire = async () => {
  const { rows } = await pool.query('SELECT pg_try_advisory_lock(42) AS granted')
  return rows[0].granted && pool
}
export const release = (session: pg.Pool) => session.query('SELECT pg_advisory_unlock(42)')
