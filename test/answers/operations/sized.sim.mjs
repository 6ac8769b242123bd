// A correct job with a given number of requests: a lock on Redis, and a token column in PostgreSQL.
import * as balance from './apps/balance.sim.mjs'
import { one, withLock } from './apps/lib.mjs'

export const locksim = {
  tables: `${balance.locksim.tables}; CREATE TABLE audit (job int, step int, PRIMARY KEY (job, step))`,
}

const withRequests = (count) => ({
  invariant: balance.repaired.invariant,
  job: (n) =>
    withLock('account', async () => {
      const account = await one('UPDATE account SET token = token + 1 RETURNING *')
      for (let step = 4; step < count; step += 2) {
        await one('SELECT 1 FROM audit WHERE job = $1 AND step = $2', [n, step])
        await one('INSERT INTO audit VALUES ($1, $2)', [n, step])
      }
      const sql = 'UPDATE account SET balance = $1 WHERE token = $2 RETURNING id'
      if (!(await one(sql, [account.balance - 10, account.token]))) throw new Error('old token')
    }),
})

export const eight = withRequests(8)
export const thirty = withRequests(30)
