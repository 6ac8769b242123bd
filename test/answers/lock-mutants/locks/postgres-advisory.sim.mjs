// Correct: an advisory lock of a session, on a connection that it takes from a pool.
import pg from 'pg'

const timeouts = { query_timeout: 2_000, connectionTimeoutMillis: 2_000 }
const pool = new pg.Pool({ connectionString: 'postgres://app@postgres/app', ...timeouts })
pool.on('error', () => {}).on('connect', (client) => client.on('error', () => {}))

export const acquire = async (_name, lost) => {
  const client = await pool.connect()
  try {
    const { rows } = await client.query('SELECT pg_try_advisory_lock($1) AS locked', [42])
    if (rows[0].locked === true) {
      client.on('error', lost)
      return { client, lost }
    }
    client.release()
    return false
  } catch (error) {
    client.release(true)
    throw error
  }
}

export const release = async ({ client, lost }) => {
  client.off('error', lost)
  try {
    await client.query('SELECT pg_advisory_unlock($1)', [42])
    client.release()
  } catch {
    client.release(true)
  }
}
