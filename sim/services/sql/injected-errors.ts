/** The errors that the fault `refuse` can ask of PostgreSQL. */

import type { Session, SqlState } from './memory.ts'

export const INJECTED_ERRORS = [
  /**
   * Any statement but `BEGIN`, `COMMIT`, `ROLLBACK` and those for savepoints. It aborts the
   * transaction.
   */
  '57014',
  /**
   * Under `REPEATABLE READ`, a statement that changes or locks existing rows. Under `SERIALIZABLE`,
   * any statement on a table, and a commit of writes. It aborts the transaction.
   */
  '40001',
  /** A statement that has waited for a lock for `deadlock_timeout` (1 s). It aborts the transaction. */
  '40P01',
  /** Any statement. The server closes the connection, and its session loses all locks. */
  '57P01',
] as const

/** Whether a fault wants this error for the current statement of a session. */
export const isInjected = (
  { refuses }: SqlState,
  { request }: Session,
  error: (typeof INJECTED_ERRORS)[number],
): boolean => request !== undefined && refuses?.(error, request.connection) === true
