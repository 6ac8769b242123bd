/** The rows of tables that SQL text has defined: how statements find, lock and write them. Their keys are numbers without a meaning. */

import type { Reply } from '../../../../kernel/index.ts'
import { isRenewal } from '../../../../services/sql/expiry.ts'
import { logRow } from '../../../../services/sql/log-statement.ts'
import { tableOf } from '../../../../services/sql/memory.ts'
import type { Table, Version, Writer } from '../../../../services/sql/memory.ts'
import { hasLocked, lockRow, STRENGTH, takeRow } from '../../../../services/sql/postgres.ts'
import type { RowLocking } from '../../../../services/sql/postgres.ts'
import { write } from '../../../../services/sql/rows.ts'
import type { Turn } from '../../../../services/sql/rows.ts'
import { ERRORS, keyOf } from '../../../../services/sql/statements.ts'
import type { Columns } from '../../../../services/sql/values.ts'
import type { Execution } from '../../../../services/sql/waits.ts'
import type { Running } from '../backend.ts'
import { raise, raiseFor } from '../errors.ts'
import { passPoint } from '../request-notes.ts'
import type { TableDefinition } from './catalog.ts'
import { transactionIdOf } from './transaction-ids.ts'

export interface StoredRow {
  readonly key: string
  readonly version: Version
}

export const turnOf = ({ state, session, request }: Running, { id }: TableDefinition): Turn => ({
  state,
  session,
  request,
  table: tableOf(state, id),
})

export const concurrentChange = (change = 'update'): never =>
  raise('40001', `could not serialize access due to concurrent ${change}`)

/** What has replaced a version that is no longer the newest. */
export const changeOf = ({ state }: Running, version: Version): string =>
  state.deletedVersions.has(version) ? 'delete' : 'update'

/** Fails a statement whose wait for a row has ended without the lock. */
export const raiseForWait = (reply: Reply<never>): never => {
  const code = reply.ok ? '' : reply.code
  if (code === ERRORS.deadlock.postgres) return raiseFor('deadlock')
  return raiseFor(code === ERRORS.canceled.postgres ? 'canceled' : 'lockTimeout')
}

/** Sets the `xmax` of a version. It stays after the lock has ended. */
export const markLocked = (running: Running, { lockers }: Table, version: Version): Version => {
  if (version.header !== undefined) lockers.set(version.header.tuple, transactionIdOf(running))
  return version
}

/** Locks a row and returns its newest version. Undefined if it is gone, skipped, or changed by this very statement. */
export function* lockNewest(
  running: Running,
  definition: TableDefinition,
  { key, version }: StoredRow,
  locking: RowLocking,
): Execution<Version | undefined> {
  const turn = turnOf(running, definition)
  const own = turn.table.pending.get(key)
  if (own?.session === turn.session && own.version !== version) return undefined
  const isNew = !hasLocked(turn, key, locking.strength)
  const locked = yield* lockRow(turn, key, version, locking)
  if (locked === 'skipped') return undefined
  if (!('ok' in locked)) {
    markLocked(running, turn.table, locked)
    if (isNew) yield* passPoint(running, 'lock')
    return locked
  }
  if (!locked.ok && locked.code === ERRORS.serialization.postgres) {
    return concurrentChange(locking.isSelect ? 'update' : changeOf(running, version))
  }
  if (locking.ifLocked !== 'nowait') return raiseForWait(locked)
  return raise('55P03', `could not obtain lock on row in relation "${definition.name}"`)
}

/** The key for a new row. A server that was a replica has rows that it has not numbered itself. */
export const newKey = (table: Table): string => {
  for (;;) {
    const key = keyOf(table.nextId++)
    if (!table.committed.has(key)) return key
  }
}

const writersAfter = (
  { state, request }: Running,
  definition: TableDefinition,
  before: Version | undefined,
  columns: Columns,
): Readonly<Record<string, Writer>> => {
  const writers = { ...before?.writers }
  const order = Math.max(0, ...Object.values(writers).map((each) => each.order)) + 1
  for (const { name } of definition.columns) {
    if (before?.columns[name] === columns[name]) continue
    if (before !== undefined && isRenewal(state, definition.id, name, before.columns)) continue
    writers[name] = { origin: request.origin, order }
  }
  return writers
}

const logWrite = (
  running: Running,
  { name, uniques }: TableDefinition,
  before?: Version,
  after?: Version,
): void => {
  if (running.state.serverLog !== undefined)
    logRow(
      running,
      name,
      uniques.flatMap(({ columns }) => columns),
      before,
      after,
    )
}

/** Writes a version of a row that is new or locked. */
export const writeRow = (
  running: Running,
  definition: TableDefinition,
  key: string,
  before: Version | undefined,
  columns: Columns,
): Version => {
  const turn = turnOf(running, definition)
  const { state, session, request, table } = turn
  const writers = writersAfter(running, definition, before, columns)
  const header = {
    tuple: ++table.tuples,
    xmin: transactionIdOf(running),
    keyChanges: (before?.header?.keyChanges ?? 0) + Number(hasLocked(turn, key, STRENGTH.update)),
  }
  const version = {
    columns,
    origin: request.origin,
    row: before?.row ?? state.rows++,
    writers,
    header,
  }
  if (before !== undefined) state.deletedVersions.delete(before)
  takeRow(turn, key, STRENGTH.noKeyUpdate)
  write(session, table, key, version)
  logWrite(running, definition, before, version)
  return version
}

/** Deletes a row that is locked, or whose table is. */
export const deleteRow = (
  running: Running,
  definition: TableDefinition,
  { key, version }: StoredRow,
): void => {
  const { state, session } = running
  state.deletedVersions.add(version)
  write(session, tableOf(state, definition.id), key, undefined)
  logWrite(running, definition, version)
}
