// The check comes before the lock. faulty: race. half (check inside): late. repaired (unique index): nothing.
import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { count, one, pool, withLock } from './lib.mjs'

const table = (unique) => ({
  tables: `CREATE TABLE users (id text PRIMARY KEY, name text ${unique}, at timestamptz DEFAULT now())`,
})
const exists = () => one(`SELECT 1 FROM users WHERE name = 'ann'`)
const insert = async () => {
  await pool.query(`INSERT INTO users VALUES ($1, 'ann')`, [randomUUID()])
  return 'created'
}

const invariant = async (jobs) => {
  const { rowCount } = await pool.query('SELECT name FROM users')
  assert.ok(
    rowCount === 1 || rowCount + count(jobs, 'ok') === 0,
    `${rowCount} users are called ann`,
  )
}

export const faulty = {
  locksim: table(''),
  invariant,
  job: async () => ((await exists()) ? 'taken' : withLock('ann', insert)),
}
export const half = {
  ...faulty,
  job: () => withLock('ann', async () => ((await exists()) ? 'taken' : insert())),
}
export const repaired = { ...half, locksim: table('UNIQUE') }
