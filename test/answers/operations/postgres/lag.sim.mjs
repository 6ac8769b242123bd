// Jobs that read from two replicas, and jobs that wait until a replica has their commit.
import { setTimeout as sleep } from 'node:timers/promises'
import { pool, poolFor, rows, transaction, versions } from './db.mjs'

const one = poolFor(process.env.REPLICA_URL ?? 'postgres://app@read-a/app')
const other = poolFor(process.env.REPLICA2_URL ?? 'postgres://app@read-b/app')
const tables = `CREATE TABLE orders (id int PRIMARY KEY, unpaid boolean DEFAULT false);
  CREATE TABLE payments (id int PRIMARY KEY)`

const lsnOn = async (db) => (await rows('SELECT pg_current_wal_lsn() AS lsn', [], db))[0].lsn
const catchUp = async (replica, lsn, stage = 'replay') => {
  const hasIt = `SELECT pg_last_wal_${stage}_lsn() >= $1::pg_lsn AS ok`
  while (!(await rows(hasIt, [lsn], replica))[0].ok) await sleep(20)
}

// One replica may have an order while the other lacks its payment.
export const [readers, readersFixed] = versions(
  tables,
  (isFixed) => ({
    async job(n) {
      await transaction(async (tx) => {
        await tx.query('INSERT INTO orders VALUES ($1)', [n])
        await tx.query('INSERT INTO payments VALUES ($1)', [n])
      })
      const [{ id }] = await rows('SELECT max(id) AS id FROM orders', [], one)
      if (isFixed) await catchUp(other, await lsnOn(pool))
      if ((await rows('SELECT 1 FROM payments WHERE id = $1', [id], other)).length === 0)
        await rows('UPDATE orders SET unpaid = true WHERE id = $1', [id])
    },
    invariant: async () => (await rows('SELECT 1 FROM orders WHERE unpaid')).length === 0,
  }),
  { readReplicas: ['read-a', 'read-b'] },
)

const waiting = ({ isEarly = false, readsFrom = one, stage } = {}) => ({
  locksim: { tables, readReplicas: readsFrom === one ? ['read-a'] : ['read-a', 'read-b'] },
  async job(n) {
    const early = await transaction(async (tx) => {
      await tx.query('INSERT INTO orders VALUES ($1)', [n])
      return isEarly && lsnOn(tx)
    })
    await catchUp(one, early || (await lsnOn(pool)), stage)
    return (await rows('SELECT 1 FROM orders WHERE id = $1', [n], readsFrom)).length
  },
  invariant: (jobs) => jobs.every(({ outcome, value }) => outcome !== 'ok' || value === 1),
})

export const caughtUp = waiting()
export const tooEarly = waiting({ isEarly: true })
export const wrongReplica = waiting({ readsFrom: other })
export const onlyReceived = waiting({ stage: 'receive' })
