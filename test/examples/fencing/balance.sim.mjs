/** Each job withdraws 10 under a lock. `after` adds a token column. */

import assert from 'node:assert/strict'
import { pool, withLock } from './lock.mjs'

export const locksim = {
  tables: `CREATE TABLE accounts (id int PRIMARY KEY, balance int, fence bigint NOT NULL DEFAULT 0);
           INSERT INTO accounts VALUES (1, 1000)`,
}

const balanceOf = async (id) =>
  (await pool.query('SELECT balance FROM accounts WHERE id = $1', [id])).rows[0].balance

const invariant = async (jobs) => {
  const booked = (1000 - (await balanceOf(1))) / 10
  const count = (outcome) => jobs.filter((job) => job.outcome === outcome).length
  const ok = count('ok')
  assert.ok(ok <= booked && booked <= ok + count('unknown'), `${ok} paid out, ${booked} booked`)
}

export const before = {
  invariant,
  job: () =>
    withLock('account:1', async () => {
      const balance = await balanceOf(1)
      await pool.query('UPDATE accounts SET balance = $1 WHERE id = $2', [balance - 10, 1])
    }),
}

const READ = 'UPDATE accounts SET fence = $2 WHERE id = $1 AND fence < $2 RETURNING balance'
const WRITE = 'UPDATE accounts SET balance = $1, fence = $3 WHERE id = $2 AND fence <= $3'

const fenced = async (sql, values) => {
  const { rowCount, rows } = await pool.query(sql, values)
  if (rowCount === 0) throw new Error('a newer holder has the account')
  return rows[0]
}

export const after = {
  invariant,
  job: () =>
    withLock('account:1', async (token) => {
      const { balance } = await fenced(READ, [1, token])
      await fenced(WRITE, [balance - 10, 1, token])
    }),
}
