/** Each job registers the same address under a lock, unless it exists. `after` adds a unique index. */

import assert from 'node:assert/strict'
import { pool, withLock } from './lock.mjs'

const TABLE = 'CREATE TABLE users (id serial PRIMARY KEY, email text)'
const EMAIL = 'ann@example.org'

const countUsers = async () =>
  (await pool.query('SELECT email FROM users WHERE email = $1', [EMAIL])).rowCount

export const before = {
  locksim: { tables: TABLE },
  job: () =>
    withLock(EMAIL, async () => {
      if ((await countUsers()) === 0)
        await pool.query('INSERT INTO users (email) VALUES ($1)', [EMAIL])
    }),
  async invariant() {
    const count = await countUsers()
    assert.ok(count <= 1, `${count} users have the same address`)
  },
}

export const after = {
  ...before,
  locksim: { tables: `${TABLE}; CREATE UNIQUE INDEX ON users (email)` },
}
