/** Executes statements about rows, with the locking of PostgreSQL or of InnoDB. */

import { ok } from '../../kernel/index.ts'
import type { Reply } from '../../kernel/index.ts'
import { insertInInnodb, lockInInnodb } from './innodb.ts'
import { logRow } from './log-statement.ts'
import { tableOf } from './memory.ts'
import type { Request, Session, SqlState } from './memory.ts'
import { insertInPostgres, lockInPostgres } from './postgres.ts'
import { select, takeSnapshot, write } from './rows.ts'
import type { Turn } from './rows.ts'
import { keyOf } from './statements.ts'
import type { Statement } from './statements.ts'
import { withSettings } from './values.ts'
import type { Settings } from './values.ts'
import type { Execution } from './waits.ts'

/** Executes a statement that reads or changes rows. The session has an open transaction. */
export function* execute(
  state: SqlState,
  session: Session,
  request: Request,
  statement: Extract<Statement, { table: string }>,
): Execution<Reply<unknown>> {
  const turn: Turn = { state, session, request, table: tableOf(state, statement.table) }
  const isPostgres = state.options.flavour === 'postgres'
  // PostgreSQL's snapshot is that of the first statement, whatever it is.
  if (isPostgres) takeSnapshot(state, session)
  if (statement.kind === 'select') return ok(select(turn, statement))
  if (statement.kind === 'insert') {
    const { key, columns } = statement
    if (key !== undefined) return (yield* insert(turn, key, columns)) ?? ok(1)
    // The number is assigned at once and never reused, even if the transaction is rolled back; the row becomes visible at the commit
    // (PostgreSQL manual functions-sequence; MySQL manual innodb-auto-increment-handling).
    const id = turn.table.nextId++
    return (yield* insert(turn, keyOf(id), { ...columns, id })) ?? ok(id)
  }
  const rows = yield* isPostgres ? lockInPostgres(turn, statement) : lockInInnodb(turn, statement)
  if ('ok' in rows) return rows
  return ok(statement.kind === 'select for update' ? rows : rows.length)
}

/** Inserts a row, or returns an error. */
function* insert(turn: Turn, key: string, settings: Settings): Execution<Reply<never> | undefined> {
  const { state, session, request, table } = turn
  const failed = yield* state.options.flavour === 'postgres'
    ? insertInPostgres(turn, key)
    : insertInInnodb(turn, key)
  if (failed !== undefined) return failed
  const columns = withSettings(undefined, settings, session.nowMs)
  const version = { columns, origin: request.origin, row: state.rows++ }
  write(session, table, key, version)
  logRow({ state, session }, table.name, key, undefined, version)
  return undefined
}
