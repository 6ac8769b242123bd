// The lock is right, but the balance comes from a replica.
import { fits, pool, poolFor, rows, transaction, versions } from './db.mjs'

const replica = poolFor(process.env.REPLICA_URL ?? 'postgres://app@db-replica/app')
const tables =
  'CREATE TABLE accounts (id int PRIMARY KEY, spent int); INSERT INTO accounts VALUES (1, 0)'
const spentOn = async (db) =>
  (await rows('SELECT spent FROM accounts WHERE id = 1', [], db))[0].spent

export const [stale, staleFixed] = versions(
  tables,
  (isFixed) => ({
    job: () =>
      transaction(async (tx) => {
        await tx.query('SELECT pg_advisory_xact_lock(1)')
        const shown = await spentOn(replica)
        await tx.query('UPDATE accounts SET spent = $1 WHERE id = 1', [
          (isFixed ? await spentOn(tx) : shown) + 1,
        ])
      }),
    invariant: async (jobs) => fits(jobs, await spentOn(pool)),
  }),
  { readReplicas: ['db-replica'] },
)

export const unnamed = { ...stale, locksim: { tables } }
export const oneServer = { ...stale, locksim: { tables, readReplicas: [] } }
export const misspelled = { ...stale, locksim: { tables, readReplicas: ['db-replika'] } }
export const writing = { ...stale, job: () => replica.query('UPDATE accounts SET spent = 1') }

const other = poolFor('postgres://app@db/reports')
export const twoDatabases = { ...oneServer, job: () => spentOn(other).then(stale.job) }
