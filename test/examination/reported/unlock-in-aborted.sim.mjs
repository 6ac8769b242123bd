// After lakekeeper/lakekeeper#1790. A session lock is taken and released inside a transaction.
// After a failed statement the unlock is refused, too, and the connection returns to the pool with
// the lock. It takes an error from the server within the transaction.
import pg from 'pg'

const FAULTY = true
const LOCK = FAULTY ? 'pg_try_advisory_lock' : 'pg_try_advisory_xact_lock'
const limits = { connectionTimeoutMillis: 2_000, query_timeout: 2_000, idleTimeoutMillis: 0 }
const pool = new pg.Pool({ host: 'postgres', ...limits }).on('error', console.error)
pool.on('connect', (client) => client.on('error', console.error))

export async function withLock(name, work) {
  const client = await pool.connect()
  let isBroken = false
  try {
    await client.query('BEGIN')
    const { rows } = await client.query(`SELECT ${LOCK}(hashtext($1)) AS taken`, [name])
    if (rows[0].taken) {
      try {
        await work()
        await client.query('SELECT now() AS finished_at')
      } finally {
        if (FAULTY) await client.query('SELECT pg_advisory_unlock(hashtext($1))', [name])
      }
    }
    await client.query('COMMIT')
  } catch (error) {
    await client.query('ROLLBACK').catch(() => (isBroken = true))
    throw error
  } finally {
    client.release(isBroken)
  }
}
