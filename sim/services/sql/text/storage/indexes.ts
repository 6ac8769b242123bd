/** Unique indexes: which rows have, had or are about to have the same values as a new one (manual, index-unique-checks). */

import type { Table } from '../../memory.ts'
import { waitForEndOf } from '../../postgres.ts'
import { newestOf } from '../../rows.ts'
import type { Columns, Value } from '../../values.ts'
import type { Execution } from '../../waits.ts'
import type { Running } from '../backend.ts'
import { raiseFor } from '../errors.ts'
import { textOf } from '../values/types.ts'
import type { TableDefinition, UniqueIndex } from './catalog.ts'
import { turnOf } from './heap.ts'
import type { StoredRow } from './heap.ts'

/** An index with its condition. */
export interface UsableIndex extends UniqueIndex {
  covers(columns: Columns): boolean
}

/** The entry of a row in an index; undefined if a value is NULL, which equals nothing. */
export const entryFor = (
  { name, columns: names }: UniqueIndex,
  columns: Columns | undefined,
): string | undefined => {
  const values = names.map((each) => columns?.[each])
  return values.includes(undefined) ? undefined : JSON.stringify([name, ...values])
}

/** Adds a version of a row to the indexes of its table. */
export const addEntries = (
  { entries }: Table,
  { uniques }: TableDefinition,
  key: string,
  columns: Columns | undefined,
): void => {
  if (entries === undefined) return
  for (const index of uniques) {
    const entry = entryFor(index, columns)
    if (entry === undefined) continue
    const keys = entries.get(entry) ?? []
    if (!keys.includes(key)) entries.set(entry, [...keys, key])
  }
}

/** The rows of which some version has this entry. */
export const keysAt = (
  table: Table,
  definition: TableDefinition,
  entry: string,
): readonly string[] => {
  if (table.entries === undefined) {
    table.entries = new Map()
    for (const [key, { columns }] of table.committed) addEntries(table, definition, key, columns)
    for (const [key, { version, session }] of table.pending) {
      addEntries(table, definition, key, version?.columns)
      // A rollback to a savepoint may bring these back.
      for (const each of session.writes) {
        if (each.table === table && each.key === key)
          addEntries(table, definition, key, each.before?.version?.columns)
      }
    }
  }
  return table.entries.get(entry) ?? []
}

/** A row that has the values of a new one. */
export interface Conflict extends StoredRow {
  readonly index: UniqueIndex
}

/** The first row other than `own` that conflicts with these values. It waits for the transactions on which that depends. */
export function* findConflict(
  running: Running,
  definition: TableDefinition,
  indexes: readonly UsableIndex[],
  own: string,
  columns: Columns,
): Execution<Conflict | undefined> {
  const turn = turnOf(running, definition)
  const { table, session } = turn
  for (const index of indexes) {
    const entry = entryFor(index, columns)
    if (entry === undefined || !index.covers(columns)) continue
    const isSame = (other: Columns | undefined): boolean =>
      other !== undefined && entryFor(index, other) === entry && index.covers(other)
    for (const key of keysAt(table, definition, entry)) {
      if (key === own) continue
      const version = newestOf(table, key, session)
      const pending = table.pending.get(key)
      const isOpen = pending !== undefined && pending.session !== session
      if (isOpen && (isSame(pending.version?.columns) || isSame(version?.columns))) {
        const ending = yield* waitForEndOf(pending.session, turn, key)
        if (ending !== 'granted') raiseFor(ending)
        return yield* findConflict(running, definition, indexes, own, columns)
      }
      if (version !== undefined && isSame(version.columns)) return { key, version, index }
    }
  }
  return undefined
}

/** The values of an index in an error: `Key (name)=(a)`. */
export const keyText = (
  definition: TableDefinition,
  index: UniqueIndex,
  columns: Columns,
): string => {
  const values = index.columns.map((name) =>
    textOf(
      definition.columns.find((each) => each.name === name)?.type ?? 'text',
      columns[name] as Value,
    ),
  )
  return `Key (${index.columns.join(', ')})=(${values.join(', ')})`
}
