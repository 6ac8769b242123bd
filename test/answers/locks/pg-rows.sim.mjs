/** Locks that are a row, on the real client `pg`. */

import { randomUUID } from 'node:crypto'
import pg from 'pg'

const pool = new pg.Pool({ connectionString: 'postgres://app@postgres/app' })
pool.on('error', () => {})

export const locksim = {
  tables: `CREATE TABLE locks (name text PRIMARY KEY, owner text, at timestamptz, token bigint DEFAULT 1);
    CREATE TABLE unkeyed_locks (name text, owner text);
    CREATE TABLE flags (name text PRIMARY KEY, locked boolean);
    INSERT INTO flags VALUES ('lock', false)`,
}

const TAKE = `INSERT INTO locks (name, owner, at) VALUES ('lock', $1, now() + interval '10 s')
  ON CONFLICT (name) DO UPDATE SET owner = $1, at = excluded.at, token = locks.token + 1
  WHERE locks.at < now() RETURNING token`
const RENEW = "UPDATE locks SET at = now() + interval '10 s' WHERE name = 'lock'"
const DELETE = "DELETE FROM locks WHERE name = 'lock' AND owner = $1"

const rowLock = ({ take = TAKE, renew, free = DELETE }) => {
  const send = (text, owner) => pool.query(text, text.includes('$1') ? [owner] : [])
  return {
    async acquire() {
      const owner = randomUUID()
      const [row] = (await send(take, owner)).rows
      if (row === undefined) return false
      const timer = renew && setInterval(() => void send(renew, owner).catch(() => {}), 3_000)
      return { owner, timer, token: row.token }
    },
    async release({ owner, timer }) {
      clearInterval(timer)
      return (await send(free, owner)).rowCount
    },
  }
}

export const lease = rowLock({})
export const renewing = rowLock({ renew: `${RENEW} AND owner = $1` })
export const renewsAny = rowLock({ renew: RENEW })
export const deletesAny = rowLock({ free: "DELETE FROM locks WHERE name = 'lock'" })

export const fenced = {
  ...rowLock({ free: "UPDATE locks SET at = now() WHERE name = 'lock' AND owner = $1" }),
  token: ({ token }) => token,
}

/** The row has the time of the grant, and the statement has the lease. */
export const aged = rowLock({
  take: `INSERT INTO locks (name, owner, at) VALUES ('lock', $1, now())
    ON CONFLICT (name) DO UPDATE SET owner = $1, at = now()
    WHERE locks.at < now() - interval '30 s' RETURNING token`,
})

/** Looks, and then inserts into a table without a unique column. */
export const racing = {
  async acquire() {
    if ((await pool.query("SELECT 1 FROM unkeyed_locks WHERE name = 'lock'")).rowCount) return false
    const owner = randomUUID()
    await pool.query("INSERT INTO unkeyed_locks VALUES ('lock', $1)", [owner])
    return owner
  },
  release: (owner) => pool.query('DELETE FROM unkeyed_locks WHERE owner = $1', [owner]),
}

/** Looks, and then sets a flag that has no owner. */
export const flag = {
  async acquire() {
    if ((await pool.query('SELECT locked FROM flags')).rows[0].locked) return false
    return pool.query('UPDATE flags SET locked = true')
  },
  release: () => pool.query('UPDATE flags SET locked = false'),
}

/** Writes an expiry date, which no statement reads. */
export const ignoresExpiry = rowLock({
  take: `INSERT INTO locks (name, owner, at) VALUES ('lock', $1, now() + interval '10 s')
    ON CONFLICT DO NOTHING RETURNING token`,
})
