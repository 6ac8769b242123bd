/** Which rows a statement sees: those of its snapshot, and those that its transaction had written when it began. */

import { revisionsSince, rowsAt, snapshotOf, versionAt } from '../../../../services/sql/history.ts'
import type { Snapshot } from '../../../../services/sql/history.ts'
import { tableOf } from '../../../../services/sql/memory.ts'
import type { Table, Version } from '../../../../services/sql/memory.ts'
import type { Running } from '../backend.ts'
import { isNewerThanSnapshot } from './catalog.ts'
import type { TableDefinition } from './catalog.ts'
import type { StoredRow } from './heap.ts'

export class Visibility {
  private readonly running: Running
  private readonly snapshot: Snapshot
  /** The length of the undo log when the statement began. */
  private readonly writes: number

  /** `seesNewest`: it ignores the snapshot of the transaction. */
  constructor(running: Running, tables: readonly TableDefinition[], seesNewest = false) {
    const { state, session } = running
    this.running = running
    this.writes = session.writes.length
    this.snapshot =
      session.snapshot === undefined || seesNewest
        ? snapshotOf(tables.map(({ id }) => tableOf(state, id)))
        : session.snapshot
  }

  /** All rows of a table. Those that the transaction has written are the last. */
  all(definition: TableDefinition): readonly StoredRow[] {
    const table = tableOf(this.running.state, definition.id)
    const own = this.ownVersions(table, table.pending.keys())
    const rows: StoredRow[] = []
    for (const [key, version] of this.isReplaced(definition) ? [] : rowsAt(this.snapshot, table))
      if (!own.has(key)) rows.push({ key, version })
    for (const [key, version] of own) if (version !== undefined) rows.push({ key, version })
    return rows
  }

  /** The rows that an index has found, and those that have changed since the snapshot, whose old values it may lack. */
  among(definition: TableDefinition, found: readonly string[]): readonly StoredRow[] {
    const table = tableOf(this.running.state, definition.id)
    const keys = new Set([...found, ...revisionsSince(this.snapshot, table).map(({ key }) => key)])
    const own = this.ownVersions(table, keys)
    const isReplaced = this.isReplaced(definition)
    const rows: StoredRow[] = []
    for (const key of keys) {
      const version =
        own.has(key) || isReplaced ? own.get(key) : versionAt(this.snapshot, table, key)
      if (version !== undefined) rows.push({ key, version })
    }
    return rows
  }

  private isReplaced({ id }: TableDefinition): boolean {
    return this.snapshot === this.running.session.snapshot && isNewerThanSnapshot(this.running, id)
  }

  /** What earlier statements of the transaction have made of these rows; undefined for one that they have deleted. */
  private ownVersions(
    table: Table,
    keys: Iterable<string>,
  ): ReadonlyMap<string, Version | undefined> {
    const { session } = this.running
    const own = new Map<string, Version | undefined>()
    if (this.writes === 0) return own
    for (const key of keys) {
      const pending = table.pending.get(key)
      if (pending?.session === session) own.set(key, pending.version)
    }
    for (const { table: written, key, before } of session.writes.slice(this.writes).reverse()) {
      if (written !== table || !own.has(key)) continue
      if (before === undefined) own.delete(key)
      else own.set(key, before.version)
    }
    return own
  }
}

/** Whether the snapshot of the transaction shows a version, or the transaction has written it. */
export const isInSnapshot = (
  { state, session, backend }: Running,
  { id }: TableDefinition,
  { key, version }: StoredRow,
): boolean =>
  session.snapshot === undefined ||
  version.header?.xmin === backend.transactionId ||
  versionAt(session.snapshot, tableOf(state, id), key) === version
