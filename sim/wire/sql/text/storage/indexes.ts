/** Unique indexes and exclusion constraints: which rows have, had or are about to have values that conflict with new ones (execIndexing.c). */

import type { Table, Version } from '../../../../services/sql/memory.ts'
import { waitForEndOf } from '../../../../services/sql/postgres.ts'
import { newestOf } from '../../../../services/sql/rows.ts'
import type { Columns } from '../../../../services/sql/values.ts'
import type { Execution } from '../../../../services/sql/waits.ts'
import type { Running } from '../backend.ts'
import { raise, raiseFor } from '../errors.ts'
import { quotedName } from '../syntax/keywords.ts'
import { hashKeyOf, textOf } from '../values/types.ts'
import type { Datum, Type } from '../values/types.ts'
import type { TableDefinition, UniqueIndex } from './catalog.ts'
import { turnOf } from './heap.ts'
import type { StoredRow } from './heap.ts'

type Entries = NonNullable<Table['entries']>['keys']

interface KeyPart {
  readonly name: string
  readonly type: Type
  readonly value: Datum
}

/** An index with its condition and its expressions. */
export interface UsableIndex extends UniqueIndex {
  covers(columns: Columns): boolean
  readonly compute: ((columns: Columns) => readonly KeyPart[]) | undefined
  /** Of an exclusion constraint. */
  readonly excludes: ((one: Columns, other: Columns) => boolean) | undefined
}

type Index = UniqueIndex & Partial<UsableIndex>

/** Whether it has all rows, by the values of its columns. Only such an index serves lookups and foreign keys. */
export const isPlainKey = ({ where, terms }: UniqueIndex): boolean =>
  where === undefined && terms === undefined

const typeIn = ({ columns }: TableDefinition, name: string): Type =>
  columns.find((each) => each.name === name)?.type ?? 'text'

const partsOf = (definition: TableDefinition, index: Index, columns: Columns): readonly KeyPart[] =>
  index.compute?.(columns) ??
  index.columns.map((name) => ({
    name,
    type: typeIn(definition, name),
    value: columns[name] ?? null,
  }))

/** The entry of a row in an index; undefined if a value is NULL, which equals nothing. It has only the parts that must be equal. */
export const entryFor = (
  definition: TableDefinition,
  index: Index,
  columns: Columns | undefined,
): string | undefined => {
  // An expression may fail for a row that the index leaves out.
  if (columns === undefined || (index.terms && index.covers?.(columns) !== true)) return undefined
  const values = partsOf(definition, index, columns).map(({ type, value }, at) => {
    if (value === null) return null
    return (index.operators?.[at] ?? '=') === '=' ? hashKeyOf(type, value) : ''
  })
  return values.includes(null) && !index.nullsAreEqual
    ? undefined
    : JSON.stringify([index.name, ...values])
}

/** Adds a version of a row to some indexes. */
export const addEntries = (
  table: Table,
  definition: TableDefinition,
  indexes: readonly UniqueIndex[],
  key: string,
  columns: Columns | undefined,
): void => {
  const entries = entriesOf(table, definition)
  for (const index of indexes) {
    const entry = entryFor(definition, index, columns)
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

const addAllRows = (table: Table, definition: TableDefinition, indexes: readonly Index[]): void => {
  const add = (version: Version | undefined, key: string): void =>
    addEntries(table, definition, indexes, key, version?.columns)
  table.committed.forEach(add)
  for (const key of table.pending.keys())
    for (const version of openVersions(table, key)) add(version, key)
}

/** For each entry, the rows of which some version has it. An index on expressions is built when it is first among the `planned`. */
export const entriesOf = (
  table: Table,
  definition: TableDefinition,
  planned: readonly UsableIndex[] = [],
): Entries => {
  if (table.entries?.definition !== definition) {
    table.entries = { definition, keys: new Map() }
    addAllRows(table, definition, definition.uniques)
  }
  const { keys } = table.entries
  for (const index of planned) {
    if (index.terms === undefined || keys.has(index.name)) continue
    keys.set(index.name, [])
    addAllRows(table, definition, [index])
  }
  return keys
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
    const entry = entryFor(definition, index, columns)
    if (entry === undefined || !index.covers(columns)) continue
    const isSame = (other: Columns | undefined): boolean =>
      other !== undefined &&
      entryFor(definition, index, other) === entry &&
      index.covers(other) &&
      index.excludes?.(other, columns) !== false
    for (const key of entriesOf(table, definition, indexes).get(entry) ?? []) {
      if (key === own) continue
      const version = newestOf(table, key, session)
      const pending = table.pending.get(key)
      const isOpen = pending !== undefined && pending.session !== session
      if (isOpen && [version, ...openVersions(table, key)].some((each) => isSame(each?.columns))) {
        running.backend.checksExclusion = index.excludes !== undefined
        const ending = yield* waitForEndOf(pending.session, turn, key)
        if (ending !== 'granted') raiseFor(ending)
        running.backend.checksExclusion = false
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
  // The errors of a foreign key have no quotes.
  const isPlain = index.terms !== undefined || 'parent' in index
  const parts = partsOf(definition, index, columns).map((part) =>
    isPlain ? part : { ...part, name: quotedName(part.name) },
  )
  const values = parts.map(({ type, value }) => (value === null ? 'null' : textOf(type, value)))
  return `Key (${parts.map(({ name }) => name).join(', ')})=(${values.join(', ')})`
}

/** Fails a write because of the row that `findConflict` has found. */
export const raiseConflict = (
  table: TableDefinition,
  index: UsableIndex,
  columns: Columns,
  other: StoredRow,
): never => {
  const [key, names] = [
    keyText(table, index, columns),
    { table: table.name, constraint: index.name },
  ]
  if (index.excludes === undefined) {
    const text = `duplicate key value violates unique constraint "${index.name}"`
    return raise('23505', text, { detail: `${key} already exists.`, ...names })
  }
  const existing = keyText(table, index, other.version.columns).replace('Key', 'existing key')
  const text = `conflicting key value violates exclusion constraint "${index.name}"`
  return raise('23P01', text, { detail: `${key} conflicts with ${existing}.`, ...names })
}
