/** The job that deletes old rows of locks. It runs on its own node. */

import { sleep } from '#sim'
import type { Process } from '#sim'
import type { Outsider } from '../algorithm.ts'
import { runStatement, TABLE } from './db-rows.ts'

/** Name of the sweeper's node. */
export const SWEEPER = 'sweeper'

/** Parameters of the job. */
export interface Sweep {
  /** Rows older than this are deleted. */
  readonly leaseMs: number
  readonly periodMs: number
  /** Whether it selects old rows and then deletes them by key, or deletes them in one statement. */
  readonly sweep: 'select-then-delete' | 'one-statement'
  readonly statementTimeoutMs: number
}

/** Deletes old rows every period. Their age is measured by the database's clock. */
export function* sweepForEver(
  { services: { sql } }: Outsider<{ sql: 1 }>,
  { leaseMs, periodMs, sweep, statementTimeoutMs }: Sweep,
): Process {
  const pool = sql.pool(1)
  const where = { stampMs: sql.is('<=', sql.now(-leaseMs)) }
  for (;;) {
    yield* sleep(periodMs)
    if (sweep === 'one-statement') {
      yield* runStatement(sql, pool, (connection) =>
        connection.deleteAll(TABLE, where, statementTimeoutMs),
      )
      continue
    }
    const old = yield* runStatement(sql, pool, (connection) =>
      connection.selectAll(TABLE, { where }, statementTimeoutMs),
    )
    if (!old.ok) continue
    for (const { key } of old.value) {
      yield* runStatement(sql, pool, (connection) =>
        connection.delete(TABLE, key, undefined, statementTimeoutMs),
      )
    }
  }
}
