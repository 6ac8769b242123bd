// Locks with a row for each hold, which decide from an old view of these rows. Each has its repair.
import { randomUUID } from 'node:crypto'
import { poolFor, rows, transaction, versions } from './db.mjs'

const replica = poolFor('postgres://app@db-replica/app')
const TABLES = 'CREATE TABLE locks (name text, owner text, expires_at timestamptz)'
const HELD = 'SELECT 1 FROM locks WHERE name = $1 AND expires_at > now()'

const lockWith = (isFree) => ({
  acquire: (name) =>
    transaction(async (tx) => {
      const owner = randomUUID()
      if (!(await isFree(tx, name))) return false
      await tx.query(
        "INSERT INTO locks VALUES ($1, $2, clock_timestamp() + interval '10 seconds')",
        [name, owner],
      )
      return owner
    }),
  release: (owner) => rows('DELETE FROM locks WHERE owner = $1', [owner]),
})

const tryLock = async (tx, more = '', values = []) =>
  (await rows(`SELECT pg_try_advisory_xact_lock(1) ${more} AS ok`, values, tx))[0].ok
const lockThenRead = (db) => async (tx, name) =>
  (await tryLock(tx)) && (await rows(HELD, [name], db ?? tx)).length === 0

export const [oneStatement, oneStatementFixed] = versions(TABLES, (isFixed) =>
  lockWith(
    isFixed ? lockThenRead() : (tx, name) => tryLock(tx, `AND NOT EXISTS (${HELD})`, [name]),
  ),
)

export const [onReplica, onReplicaFixed] = versions(
  TABLES,
  (isFixed) =>
    lockWith(
      async (tx, name) =>
        (await lockThenRead(replica)(tx, name)) && (!isFixed || lockThenRead()(tx, name)),
    ),
  { readReplicas: ['db-replica'] },
)

export const unnamed = { ...onReplica, locksim: { tables: TABLES } }
