/** Unique indexes: which rows have, had or are about to have the same values as a new one (manual, index-unique-checks). */

import type { Table, Version } from '../../memory.ts'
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

type Entries = NonNullable<Table['entries']>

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

/** Adds a version of a row to some indexes. */
export const addEntries = (
  entries: Entries,
  indexes: readonly UniqueIndex[],
  key: string,
  columns: Columns | undefined,
): void => {
  for (const index of indexes) {
    const entry = entryFor(index, columns)
    if (entry === undefined) continue
    const keys = entries.get(entry) ?? []
    if (!keys.includes(key)) entries.set(entry, [...keys, key])
  }
}

/** All versions of a row that an open transaction has written, also those that it has replaced. */
const openVersions = (table: Table, key: string): readonly (Version | undefined)[] => {
  const pending = table.pending.get(key)
  const writes =
    pending?.session.writes.filter((each) => each.table === table && each.key === key) ?? []
  return [pending?.version, ...writes.map(({ before }) => before?.version)]
}

/** For each entry, the rows of which some version has it. */
export const entriesOf = (table: Table, { uniques }: TableDefinition): Entries => {
  if (table.entries !== undefined) return table.entries
  const entries: Entries = (table.entries = new Map())
  for (const [key, { columns }] of table.committed) addEntries(entries, uniques, key, columns)
  for (const key of table.pending.keys()) {
    for (const version of openVersions(table, key))
      addEntries(entries, uniques, key, version?.columns)
  }
  return entries
}

/** The first row other than `own` that conflicts with these values. It waits for the transactions on which that depends. */
export function* findConflict(
  running: Running,
  definition: TableDefinition,
  indexes: readonly UsableIndex[],
  own: string,
  columns: Columns,
): Execution<StoredRow | undefined> {
  const turn = turnOf(running, definition)
  const { table, session } = turn
  for (const index of indexes) {
    const entry = entryFor(index, columns)
    if (entry === undefined || !index.covers(columns)) continue
    const isSame = (other: Columns | undefined): boolean =>
      other !== undefined && entryFor(index, other) === entry && index.covers(other)
    for (const key of entriesOf(table, definition).get(entry) ?? []) {
      if (key === own) continue
      const version = newestOf(table, key, session)
      const pending = table.pending.get(key)
      const isOpen = pending !== undefined && pending.session !== session
      if (isOpen && [version, ...openVersions(table, key)].some((each) => isSame(each?.columns))) {
        const ending = yield* waitForEndOf(pending.session, turn, key)
        if (ending !== 'granted') raiseFor(ending)
        return yield* findConflict(running, definition, indexes, own, columns)
      }
      if (version !== undefined && isSame(version.columns)) return { key, version }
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
