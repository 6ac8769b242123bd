/** A job that is due every minute, on pg: under an advisory lock, with a row for each minute, and with one row for the last minute. */

import pg from 'pg'

const pool = new pg.Pool({ host: 'postgres', keepAlive: true, keepAliveInitialDelayMillis: 10_000 })
pool.on('error', () => {})
const minute = () => Math.floor(Date.now() / 60_000)

export const due = { everyMs: 60_000 }
export const locksim = {
  tables: `CREATE TABLE runs (job text, minute bigint, PRIMARY KEY (job, minute));
    CREATE TABLE jobs (job text PRIMARY KEY, last_minute bigint NOT NULL);
    INSERT INTO jobs VALUES ('lock', 0)`,
}

export const advisory = {
  async acquire() {
    const client = await pool.connect()
    client.on('error', () => {})
    const answer = await client.query('SELECT pg_try_advisory_lock(1) AS ok').catch(() => undefined)
    if (answer?.rows[0].ok) return client
    client.release(true)
    return undefined
  },
  async release(client) {
    await client.query('SELECT pg_advisory_unlock(1)').finally(() => client.release(true))
  },
}

const changes = async (text, job) => (await pool.query(text, [job, minute()])).rowCount === 1

export const rowPerMinute = {
  acquire: (job) => changes('INSERT INTO runs VALUES ($1, $2) ON CONFLICT DO NOTHING', job),
}

export const lastMinute = {
  acquire: (job) =>
    changes('UPDATE jobs SET last_minute = $2 WHERE job = $1 AND last_minute < $2', job),
}
