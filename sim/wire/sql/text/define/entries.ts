/** The steps that all definitions share: they lock a table, and create or change entries of the catalog. */

import type { Execution } from '../../../../services/sql/waits.ts'
import type { Running } from '../backend.ts'
import { beginReading, checkWritable } from '../blocks.ts'
import { raise, unmodelled } from '../errors.ts'
import {
  allNamed,
  awaitEntry,
  entryOf,
  isTable,
  lockTable,
  lookUp,
  namedAs,
  nameText,
  noRelation,
  putEntry,
  tableNamed,
} from '../storage/catalog.ts'
import type { Column, Named, TableDefinition, TableName } from '../storage/catalog.ts'
import { refuseTable, wholeGapOf } from '../storage/gaps.ts'
import type { TableGap } from '../storage/gaps.ts'
import type { Altered } from '../syntax/definition-tree.ts'
import { checkSchema, isFree, reportMissing } from './names.ts'

/** Returns the tag. */
export const beginDefining = (running: Running, command: string): string => {
  beginReading(running)
  checkWritable(running, command)
  // PostgreSQL refuses it for the tables of those checks.
  if (
    /^(?:ALTER|DROP|TRUNCATE) TABLE/.test(command) &&
    running.backend.revocable.deferred.some(({ kind }) => kind === 'check')
  )
    unmodelled(`${command} while the check of a deferred foreign key is pending`)
  return command
}

/** `TABLE` for `OBJECT_TABLE`. */
export const kindIn = (type: string): string => type.slice('OBJECT_'.length)

const CATALOG_INDEXES: Partial<Record<Named['kind'], string>> = {
  i: 'pg_class_relname_nsp_index',
  S: 'pg_class_relname_nsp_index',
  function: 'pg_proc_proname_args_nsp_index',
  schema: 'pg_namespace_nspname_index',
  extension: 'pg_extension_name_index',
}

/** Two sessions that create the same thing both find its name free, also with IF NOT EXISTS. The second fails at an index of the catalog. */
export function* create(running: Running, named: Named): Execution<void> {
  isFree(running, named)
  yield* awaitEntry(running, named.id)
  if (entryOf(running, named.id) !== undefined) {
    const constraint = CATALOG_INDEXES[named.kind] ?? 'pg_type_typname_nsp_index'
    raise('23505', `duplicate key value violates unique constraint "${constraint}"`, { constraint })
  }
  putEntry(running, named.id, named, true)
}

export function* remove(running: Running, id: string): Execution<void> {
  yield* awaitEntry(running, id)
  putEntry(running, id, undefined, true)
}

/** Replaces some fields of the newest entry of an id. */
export function* change<Entry extends Named = TableDefinition>(
  running: Running,
  id: string,
  fields: (entry: Entry) => Partial<NoInfer<Entry>>,
): Execution<void> {
  yield* awaitEntry(running, id)
  const entry = namedAs(running, id) as Entry | undefined
  if (entry !== undefined) putEntry(running, id, { ...entry, ...fields(entry) }, false)
}

/** A list in which the item with this name has other fields. */
export const withChanged = <Item extends { readonly name: string }>(
  items: readonly Item[],
  name: string,
  fields: Partial<NoInfer<Item>>,
): Item[] => items.map((each) => (each.name === name ? { ...each, ...fields } : each))

export const without = <Item extends { readonly name: string }>(
  items: readonly Item[],
  name: string,
): Item[] => items.filter((each) => each.name !== name)

export const changeColumn = (
  running: Running,
  { id }: Named,
  name: string,
  fields: Partial<Column>,
): Execution<void> =>
  change(running, id, ({ columns }) => ({ columns: withChanged(columns, name, fields) }))

export const addGap = (running: Running, { id }: Named, gap: TableGap): Execution<void> =>
  change(running, id, ({ gaps }) => ({ gaps: [...gaps, gap] }))

export const removeGaps = (
  running: Running,
  { id }: Named,
  isGone: (gap: TableGap) => boolean,
): Execution<void> =>
  change(running, id, ({ gaps }) => ({ gaps: gaps.filter((gap) => !isGone(gap)) }))

export const tableAt = (running: Running, id: string): TableDefinition =>
  namedAs(running, id) as TableDefinition

export const allTables = (running: Running): readonly TableDefinition[] =>
  allNamed(running).filter(isTable)

/** The indexes and sequences of a table. */
export const ownedBy = (running: Running, { id }: Named): readonly Named[] =>
  allNamed(running).filter(({ owner }) => owner === id)

/** Locks what has this name, and returns it as it is after the wait. */
export function* locked(
  running: Running,
  name: TableName,
  mode: number,
  waits = true,
): Execution<Named | undefined> {
  const found = lookUp(running, name)
  if (found === undefined) return undefined
  if (isTable(found) && !running.backend.loading) {
    const gap = wholeGapOf(found)
    if (gap !== undefined) refuseTable(found, gap)
  }
  yield* lockTable(running, found, mode, waits)
  return lookUp(running, name)
}

export function* lockedTable(
  running: Running,
  name: TableName,
  mode: number,
  waits = true,
): Execution<TableDefinition> {
  if (name.schemaname !== undefined) checkSchema(running, name.schemaname)
  return (yield* locked(running, name, mode, waits)) ? tableNamed(running, name) : noRelation(name)
}

/** Locks the object of an ALTER. Undefined if it may be missing, and is. */
export function* altered(
  running: Running,
  { relation, missing_ok: mayLack }: Altered,
  mode: number,
): Execution<Named | undefined> {
  if (!mayLack && relation.schemaname !== undefined) checkSchema(running, relation.schemaname)
  const found = yield* locked(running, relation, mode)
  if (found === undefined)
    reportMissing(
      running,
      mayLack,
      '42P01',
      `relation "${mayLack ? relation.relname : nameText(relation)}"`,
    )
  return found
}
