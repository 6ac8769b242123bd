/** Rows: which of them a statement sees, in which order, and how it changes them. */

import { rowsAt, snapshotOf, versionAt } from './history.ts'
import { logRow } from './log-statement.ts'
import type { Request, Session, SqlState, Table, Version } from './memory.ts'
import type { FoundRow, LockingStatement, Selection } from './statements.ts'
import { matches, withSettings } from './values.ts'
import type { Columns, Value } from './values.ts'

/** One statement of one session. */
export interface Turn {
  readonly state: SqlState
  readonly session: Session
  readonly request: Request
  readonly table: Table
}

/** A row that a statement has found. */
interface Candidate {
  readonly key: string
  readonly version: Version
}

/**
 * Creates the snapshot of the transaction, unless it exists. At REPEATABLE READ, plain reads see the state at the first of them (MySQL
 * manual innodb-consistent-read; PostgreSQL transaction-iso).
 */
export const takeSnapshot = (state: SqlState, session: Session): void => {
  if (session.snapshot !== undefined || session.isolation === 'read committed') return
  session.snapshot = snapshotOf(state.tables.values())
}

/** Writes an uncommitted version; undefined deletes the row. The session has the row's exclusive lock. */
export const write = (
  session: Session,
  table: Table,
  key: string,
  version: Version | undefined,
  isSame = false,
): void => {
  const before = table.pending.get(key)
  session.writes.push({ table, key, before, isSame })
  table.pending.set(key, { session, version, isSame: isSame && before?.isSame !== false })
}

/** The newest version of a row that the session can lock: its own, or the committed one. */
export const newestOf = (
  { pending, committed }: Table,
  key: string,
  session: Session,
): Version | undefined => {
  const own = pending.get(key)
  return own?.session === session ? own.version : committed.get(key)
}

const compare = (left: Value, right: Value): number => {
  if (left === right) return 0
  return left < right ? -1 : 1
}

const compareKeys = (left: Candidate, right: Candidate): number => compare(left.key, right.key)

/** Compares by a column, NULLs last, then by key. */
const inOrder =
  (orderBy: string) =>
  (left: Candidate, right: Candidate): number => {
    const first = left.version.columns[orderBy]
    const second = right.version.columns[orderBy]
    if (first !== undefined && second !== undefined && first !== second) {
      return compare(first, second)
    }
    if ((first === undefined) !== (second === undefined)) return first === undefined ? 1 : -1
    return compareKeys(left, right)
  }

/** Puts rows in the order of a column, or of their keys. */
export const sortRows = (rows: Candidate[], orderBy: string | undefined): Candidate[] =>
  rows.sort(orderBy === undefined ? compareKeys : inOrder(orderBy))

/**
 * The matching rows that the session sees: its own changes, and for other rows its snapshot. They are in the order in which PostgreSQL
 * stores them, where a changed row is the last.
 */
export const visible = (
  { state, session, table }: Pick<Turn, 'state' | 'session' | 'table'>,
  { key, where }: Selection & { readonly key?: string | undefined },
): Candidate[] => {
  if (session.transaction === 'open') takeSnapshot(state, session)
  const found: Candidate[] = []
  const add = (at: string, version: Version | undefined): void => {
    if (version !== undefined && matches(version.columns, where, session.nowMs)) {
      found.push({ key: at, version })
    }
  }
  const look = (at: string): void => {
    const own = table.pending.get(at)
    const isOwn = own?.session === session && !own.isSame
    // A snapshot of PostgreSQL still shows a row that another session has deleted, beside our own row with the same key.
    const isReplaced = state.options.flavour === 'postgres' && !table.committed.has(at)
    if (!isOwn || isReplaced) add(at, versionAt(session.snapshot, table, at))
    if (isOwn) add(at, own.version)
  }
  if (key !== undefined) {
    look(key)
    return found
  }
  const rows = rowsAt(session.snapshot, table)
  for (const each of rows.keys()) look(each)
  if (session.writes.length > 0) {
    for (const [each, { session: writer }] of table.pending) {
      if (writer === session && !rows.has(each)) look(each)
    }
  }
  return found
}

const toFound = ({ key, version }: Candidate): FoundRow => ({ key, columns: version.columns })

/** The result of a plain SELECT. It never waits. */
export const select = (
  turn: Turn,
  selection: Selection & { readonly key?: string | undefined },
): readonly FoundRow[] =>
  sortRows(visible(turn, selection), selection.orderBy).slice(0, selection.limit).map(toFound)

/** Applies the change of the statement to a locked row. */
export const change = (
  { state, session, request, table }: Turn,
  statement: LockingStatement,
  key: string,
  version: Version,
): FoundRow => {
  if (statement.kind === 'delete') write(session, table, key, undefined)
  else if (statement.kind === 'update') {
    const { set, keepsOrigin } = statement
    const columns = withSettings(version.columns, set, session.nowMs)
    const { origin } = keepsOrigin === true ? version : request
    const isSame = state.options.flavour === 'innodb' && areEqual(columns, version.columns)
    write(session, table, key, { columns, origin, row: version.row }, isSame)
  }
  if (statement.kind !== 'select for update')
    logRow({ state, session }, table.name, key, version, table.pending.get(key)?.version)
  return { key, columns: version.columns }
}

const areEqual = (left: Columns, right: Columns): boolean => {
  const names = Object.keys(left)
  return (
    names.length === Object.keys(right).length && names.every((name) => left[name] === right[name])
  )
}
