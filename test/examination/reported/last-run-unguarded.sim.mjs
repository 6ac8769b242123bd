// After naiba/bonds#89. The scheduler reads the last run and writes the new one without comparing,
// so two replicas both find the job due. Here the write comes before the work, so it takes two
// clients that ask within one round trip, or a late request.
import pg from 'pg'

const FAULTY = true
const limits = { connectionTimeoutMillis: 2_000, query_timeout: 2_000 }
const pool = new pg.Pool({ host: 'postgres', ...limits }).on('error', console.error)
pool.on('connect', (client) => client.on('error', console.error))

export const due = { everyMs: 60_000 }
export const locksim = {
  tables: `CREATE TABLE crons (command text PRIMARY KEY, last_minute bigint NOT NULL);
    INSERT INTO crons VALUES ('report', 0)`,
}

export async function acquire() {
  const minute = Math.floor(Date.now() / due.everyMs)
  const { rows } = await pool.query(`SELECT last_minute FROM crons WHERE command = 'report'`)
  if (Number(rows[0].last_minute) >= minute) return false
  const guard = FAULTY ? '' : 'AND last_minute < $1'
  const { rowCount } = await pool.query(
    `UPDATE crons SET last_minute = $1 WHERE command = 'report' ${guard}`,
    [minute],
  )
  return rowCount === 1
}
