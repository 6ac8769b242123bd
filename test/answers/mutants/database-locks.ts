/** Mutants of the database locks and of the parts of the relational server that they use. */

import type { AnyMutant } from './mutant.ts'

/** One or two for each lock. */
export const databaseMutants: readonly AnyMutant[] = [
  {
    fault: 'treats an INSERT without a reply as a grant',
    file: 'algorithms/sql/db-insert.ts',
    find: "if (inserted.why === 'timeout' && onUnknown === 'delete')",
    replace: "if (inserted.why === 'timeout') return { owner }; if (false)",
    probe: { lock: 'db-insert', under: 'late-message', guarantee: 'exclusion/belief' },
  },
  {
    fault: 'DELETE does not check the owner',
    file: 'algorithms/sql/db-insert.ts',
    find: 'connection.delete(TABLE, lock, ownerColumn ? { owner } : undefined,',
    replace: 'connection.delete(TABLE, lock, undefined,',
    probe: { sequence: 'A1.3/repaired' },
  },
  {
    fault: 'does not undo an INSERT without a reply',
    file: 'algorithms/sql/db-insert.ts',
    find: "inserted.why === 'timeout' && onUnknown === 'delete'",
    replace: 'false',
    probe: { sequence: 'A1.2/repaired' },
  },
  {
    fault: 'the job considers no row old',
    file: 'algorithms/sql/db-sweeper.ts',
    find: 'sql.now(-leaseMs)',
    replace: 'sql.now(-20 * leaseMs)',
    probe: { sequence: 'A1.1/repaired' },
  },
  {
    fault: 'the job selects and deletes in two statements, even if it should use one',
    file: 'algorithms/sql/db-sweeper.ts',
    find: "sweep === 'one-statement'",
    replace: 'false',
    probe: { sequence: 'A2.5/repaired' },
  },
  {
    fault: 'the renewal changes nothing',
    file: 'algorithms/sql/db-insert-sweeper.ts',
    find: '{ stampMs },',
    replace: '{},',
    probe: { sequence: 'A2.1/repaired' },
  },
  {
    fault: 'the inner release deletes the row although holds are counted',
    file: 'algorithms/sql/db-insert-reentrant.ts',
    find: "holds: sql.is('>', 1)",
    replace: "holds: sql.is('>', 2)",
    probe: { sequence: 'A3.1/repaired' },
  },
  {
    fault: 're-entry does not update the age of the row',
    file: 'algorithms/sql/db-insert-reentrant.ts',
    find: "holds: sql.column('holds', 1), stampMs: sql.now()",
    replace: "holds: sql.column('holds', 1)",
    probe: { sequence: 'A3.4/repaired' },
  },
  {
    fault: 'a waiting client keeps its connection, even if it should not',
    file: 'algorithms/sql/db-insert-blocking.ts',
    find: 'isOver || !keepConnection ||',
    replace: 'isOver ||',
    probe: { sequence: 'A4.2/repaired' },
  },
  {
    fault: 'a client that is not first in the queue also tries',
    file: 'algorithms/sql/db-queue.ts',
    find: 'head === undefined || order > Number(head)',
    replace: 'head === undefined',
    probe: { sequence: 'A5.4/repaired' },
  },
  {
    fault: 'rows of crashed clients are never removed',
    file: 'algorithms/sql/db-queue-rows.ts',
    find: 'sql.now(-removeAfterMs)',
    replace: 'sql.now(-100 * removeAfterMs)',
    probe: { sequence: 'A5.1/repaired' },
  },
  {
    fault: 'a replicated DELETE does not check the owner',
    file: 'algorithms/sql/db-two-way-sync.ts',
    find: 'checkOwner ? { owner } : undefined',
    replace: 'undefined',
    probe: { sequence: 'A6.3/repaired' },
  },
  {
    fault: 'the store does not compare versions',
    file: 'algorithms/sql/db-version.ts',
    find: "fencing: () => 'compare'",
    replace: "fencing: () => 'off'",
    probe: { sequence: 'A7.1' },
  },
  {
    fault: 'the rows are not created in advance',
    file: 'algorithms/sql/db-for-update.ts',
    find: 'rowExists ? namesOf(me.lock, rows) : []',
    replace: '[]',
    probe: { sequence: 'A8.1/repaired' },
  },
  {
    fault: 'the inner release commits although holds are counted',
    file: 'algorithms/sql/db-for-update.ts',
    find: "isInner && reentry === 'counted'",
    replace: 'false',
    probe: { sequence: 'A8.9/repaired' },
  },
  {
    fault: 'each client locks two rows in its own order, even if it should not',
    file: 'algorithms/sql/db-for-update.ts',
    find: "rows === 'two-in-any-order' && isEven(me.name)",
    replace: 'isEven(me.name)',
    probe: {
      lock: 'db-for-update',
      guarantee: 'exclusion/belief',
      plan: {
        network: { latencyMs: { minMs: 1, maxMs: 1 } },
        parameters: { flavour: 'innodb', rows: 'two-in-order', checkError: false },
      },
    },
  },
  {
    fault: 'the connection is pinged too rarely',
    file: 'algorithms/sql/db-for-update-company.ts',
    find: 'yield* sleep(pingMs)',
    replace: 'yield* sleep(100 * pingMs)',
    probe: { sequence: 'A8.6/repaired' },
  },
]
