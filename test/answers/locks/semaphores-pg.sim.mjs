/** Semaphores with two permits on pg. `semaphore-truth.ts` has their right answers. */

import { randomUUID } from 'node:crypto'
import pg from 'pg'

const pool = new pg.Pool({ host: 'postgres', keepAlive: true, keepAliveInitialDelayMillis: 10_000 })
pool.on('error', () => {}).on('connect', (client) => client.on('error', () => {}))

export const locksim = {
  permits: 2,
  tables: `CREATE TABLE slots (slot int PRIMARY KEY, owner text, expires_at timestamptz);
    INSERT INTO slots (slot) VALUES (1), (2);
    CREATE TABLE holders (id text PRIMARY KEY, expires_at timestamptz NOT NULL);
    CREATE TABLE quota (name text PRIMARY KEY, free int NOT NULL);
    INSERT INTO quota VALUES ('jobs', 2)`,
}

/** The permit ends with its connection. */
const onConnection = (take) => ({
  async acquire() {
    const client = await pool.connect()
    if (await take(client).catch(() => false)) return client
    client.release(true)
    return undefined
  },
  release: (client) => client.release(true),
})

export const advisory = onConnection(async (client) => {
  for (const slot of [1, 2])
    if ((await client.query('SELECT pg_try_advisory_lock(7, $1) AS ok', [slot])).rows[0].ok)
      return true
  return false
})

export const lockedRows = onConnection(async (client) => {
  await client.query('BEGIN')
  return (await client.query('SELECT slot FROM slots LIMIT 1 FOR UPDATE SKIP LOCKED')).rowCount
})

export const leasedRows = {
  async acquire() {
    const id = randomUUID()
    const take = `UPDATE slots SET owner = $1, expires_at = now() + interval '10 seconds'
      WHERE slot = $2 AND (owner IS NULL OR expires_at < now())`
    for (const slot of [1, 2]) if ((await pool.query(take, [id, slot])).rowCount) return id
    return undefined
  },
  release: (id) => pool.query('UPDATE slots SET owner = NULL WHERE owner = $1', [id]),
}

export const countsThenInserts = {
  async acquire() {
    const id = randomUUID()
    const { rowCount } = await pool.query('SELECT id FROM holders WHERE expires_at > now()')
    if (rowCount >= 2) return undefined
    await pool.query(`INSERT INTO holders VALUES ($1, now() + interval '10 seconds')`, [id])
    return id
  },
  release: (id) => pool.query('DELETE FROM holders WHERE id = $1', [id]),
}

export const counter = {
  acquire: async () =>
    (await pool.query('UPDATE quota SET free = free - 1 WHERE free > 0')).rowCount,
  release: () => pool.query('UPDATE quota SET free = free + 1'),
}
