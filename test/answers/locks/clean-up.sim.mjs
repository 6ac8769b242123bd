/** Advisory locks on a pool of `pg` that differ in what they do if a request of their release fails. */

import pg from 'pg'

const pool = new pg.Pool({ host: 'postgres', idleTimeoutMillis: 0 })
pool.on('error', () => {}).on('connect', (client) => client.on('error', () => {}))

const UNLOCK = 'SELECT pg_advisory_unlock(7)'
const COUNT = 'UPDATE runs SET n = n + 1'

const lockWith = (release, afterFailure = release) => ({
  locksim: { tables: 'CREATE TABLE runs (n int); INSERT INTO runs VALUES (0)' },
  async withLock(_name, work) {
    const client = await pool.connect()
    // So the next job of this process removes a lock that the last one has left.
    await client.query('SELECT pg_advisory_unlock_all(), pg_advisory_lock(7)').catch((error) => {
      client.release(true)
      throw error
    })
    await work().catch(async (error) => {
      await afterFailure(client)
      throw error
    })
    await release(client)
  },
})

const sending = (statement, destroys) => (client) =>
  client.query(statement).then(
    () => client.release(),
    () => client.release(destroys),
  )

export const destroys = lockWith(sending(UNLOCK, true))

/** These keep the lock only if the unlock itself is cancelled. */
export const reuses = lockWith(sending(UNLOCK, false))
export const reusesAfterFailure = lockWith(
  sending(UNLOCK, true),
  sending(`ROLLBACK; ${UNLOCK}`, false),
)

/** Any timeout can cancel the UPDATE, and the unlock is then skipped. */
export const countsFirst = lockWith(sending(`${COUNT}; ${UNLOCK}`, false))
