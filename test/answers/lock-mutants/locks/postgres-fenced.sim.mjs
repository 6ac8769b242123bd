// Correct: a row that stays, taken in a transaction on a pooled connection, with a fencing token.
import { randomUUID } from 'node:crypto'
import pg from 'pg'

const pool = new pg.Pool({
  connectionString: 'postgres://app@postgres/app',
  query_timeout: 3_000,
  connectionTimeoutMillis: 3_000,
  idle_in_transaction_session_timeout: 3_000,
})
pool.on('error', () => {}).on('connect', (client) => client.on('error', () => {}))

export const locksim = {
  tables: `CREATE TABLE leases (id int PRIMARY KEY, holder text, until timestamptz, epoch int);
    INSERT INTO leases VALUES (1, NULL, NULL, 0)`,
}

export const acquire = async () => {
  const look = `SELECT holder IS NULL OR until < now() AS free FROM leases WHERE id = 1 FOR UPDATE`
  const take = `UPDATE leases SET holder = $1, until = clock_timestamp() + interval '30 seconds',
    epoch = epoch + 1 WHERE id = 1 RETURNING holder, epoch`
  const client = await pool.connect()
  try {
    await client.query('BEGIN')
    const { rows } = await client.query(look)
    const taken = rows[0].free ? await client.query(take, [randomUUID()]) : undefined
    await client.query('COMMIT')
    client.release()
    return taken?.rows[0] ?? false
  } catch (error) {
    client.release(true)
    throw error
  }
}

export const token = (lease) => lease.epoch

export const release = async (lease) => {
  const free = 'UPDATE leases SET holder = NULL, until = NULL WHERE id = 1 AND holder = $1'
  await pool.query(free, [lease.holder])
}
