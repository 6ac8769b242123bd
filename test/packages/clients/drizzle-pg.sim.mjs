/** Drizzle on `pg`. */

import { drizzle } from 'drizzle-orm/node-postgres'
import { locksOn, releasing } from './locks.mjs'
import { pool } from './pool.mjs'

const database = drizzle(pool)

export const { correct, ignoresRefusal } = locksOn({
  inTransaction: (use) => database.transaction(use),
  run: (tx, text) => tx.execute(text),
})

const onConnection = releasing(() => pool.connect())

/** Returns its connection to the pool even if BEGIN fails, which Drizzle 0.45 does not. */
export const { correct: ownConnection } = locksOn({
  inTransaction: (use) => onConnection((client) => drizzle(client).transaction(use)),
  run: (tx, text) => tx.execute(text),
})
