/** RENAME and SET SCHEMA. The id of an object is its name, so everything that refers to it changes too. */

import { tableOf } from '../../../../services/sql/memory.ts'
import { MODE } from '../../../../services/sql/named-locks.ts'
import type { Execution } from '../../../../services/sql/waits.ts'
import type { Running } from '../backend.ts'
import { raise } from '../errors.ts'
import { idOf, isTable, lockTable, namedAs, tableNamed } from '../storage/catalog.ts'
import type { Named, TableDefinition } from '../storage/catalog.ts'
import { constraintsOf, ownKeys } from '../storage/constraints.ts'
import { newKey } from '../storage/heap.ts'
import { redefineSequence } from '../storage/sequences.ts'
import type { SequenceDefinition } from '../storage/sequences.ts'
import type { MoveRelation, RenameRelation } from '../syntax/definition-tree.ts'
import { inOrder } from './constraints.ts'
import {
  allTables,
  altered,
  beginDefining,
  change,
  changeColumn,
  create,
  kindIn,
  ownedBy,
  remove,
  tableAt,
  withChanged,
} from './entries.ts'
import { changeKey, usesColumn } from './foreign-keys.ts'
import { renameIndex } from './indexes.ts'
import {
  checkConstraintName,
  checkSchema,
  columnOf,
  columnText,
  findColumn,
  inSchema,
} from './names.ts'
import { deleteRows, newestRows, rewriteRows } from './stored-rows.ts'
import { mapColumns } from './stored-terms.ts'
import { renameTrigger } from './triggers.ts'

function* renameColumn(
  running: Running,
  table: TableDefinition,
  former: string,
  name: string,
): Execution<void> {
  columnOf(table, former, `column "${former}"`)
  if (findColumn(table, name)) raise('42701', `${columnText(table, name)} already exists`)
  const renamed = (each: string): string => (each === former ? name : each)
  const withKeys = <Item>(record: Readonly<Record<string, Item>> = {}) =>
    Object.fromEntries(Object.entries(record).map(([key, value]) => [renamed(key), value]))
  yield* change(running, table.id, ({ columns, checks, uniques, triggers }) => ({
    columns: withChanged(mapColumns(columns, renamed), former, { name }),
    ...(triggers && {
      triggers: mapColumns(triggers, renamed).map((trigger) => ({
        ...trigger,
        columns: trigger.columns?.map(renamed),
      })),
    }),
    checks: mapColumns(checks, renamed),
    uniques: mapColumns(uniques, renamed).map((index) => ({
      ...index,
      columns: index.columns.map(renamed),
    })),
  }))
  for (const key of table.foreignKeys.filter((each) => usesColumn(each, table, former))) {
    yield* changeKey(running, key, {
      ...(key.child === table.id && { columns: key.columns.map(renamed) }),
      ...(key.parent === table.id && { parentColumns: key.parentColumns.map(renamed) }),
    })
  }
  for (const { id, uses } of ownedBy(running, table))
    if (uses?.includes(former))
      yield* change<Named>(running, id, () => ({ uses: uses.map(renamed) }))
  const rows = newestRows(running, table).map(({ key, version }) => ({
    key,
    version: { ...version, columns: withKeys(version.columns), writers: withKeys(version.writers) },
  }))
  yield* rewriteRows(running, table, rows)
}

function* renameConstraint(
  running: Running,
  table: TableDefinition,
  former: string,
  name: string,
): Execution<void> {
  const { type } =
    constraintsOf(table).find((each) => each.name === former) ??
    raise('42704', `constraint "${former}" for table "${table.name}" does not exist`)
  if (type === 'UNIQUE' || type === 'PRIMARY KEY' || type === 'EXCLUDE')
    yield* renameIndex(running, namedAs(running, idOf(table.schema, former)) as Named, name)
  checkConstraintName(table, name)
  for (const key of ownKeys(table))
    if (key.name === former) yield* changeKey(running, key, { name })
  yield* change(running, table.id, ({ checks, columns }) => ({
    checks: inOrder(withChanged(checks, former, { name })),
    columns: columns.map((each) =>
      each.requiredBy === former ? { ...each, requiredBy: name } : each,
    ),
  }))
}

function* moveSequence(running: Running, { id }: Named, moved: Named): Execution<void> {
  redefineSequence(running, id, moved as SequenceDefinition)
  for (const table of allTables(running))
    for (const { name, sequence } of table.columns)
      if (sequence === id) yield* changeColumn(running, table, name, { sequence: moved.id })
}

function* moveTable(running: Running, table: TableDefinition, moved: Named): Execution<void> {
  const idFor = (id: string): string => (id === table.id ? moved.id : id)
  yield* lockTable(running, moved, MODE.accessExclusive)
  for (const key of table.foreignKeys)
    yield* changeKey(running, key, { child: idFor(key.child), parent: idFor(key.parent) })
  yield* change(running, moved.id, () => ({ foreignKeys: tableAt(running, table.id).foreignKeys }))
  const stored = tableOf(running.state, moved.id)
  yield* rewriteRows(
    running,
    moved,
    newestRows(running, table).map(({ version }) => ({
      key: newKey(stored),
      version: { ...version },
    })),
  )
  deleteRows(running, table)
  for (const owned of ownedBy(running, table)) {
    if (owned.schema === moved.schema || isTable(owned))
      yield* change<Named>(running, owned.id, () => ({ owner: moved.id }))
    else yield* move(running, { ...owned, owner: moved.id }, moved.schema, owned.name)
  }
}

export function* move(
  running: Running,
  named: Named,
  schema: string,
  name: string,
): Execution<void> {
  const moved = { ...named, ...inSchema(named.kind, schema, name) }
  yield* create(running, moved)
  if (named.kind === 'S') return yield* moveSequence(running, named, moved)
  if (isTable(named)) yield* moveTable(running, named, moved)
  yield* remove(running, named.id)
}

export function* rename(running: Running, tree: RenameRelation): Execution<string> {
  const { renameType: type, relation, subname, newname } = tree
  const isOfTable = subname !== undefined && type !== 'OBJECT_TRIGGER'
  const tag = beginDefining(running, `ALTER ${isOfTable ? 'TABLE' : kindIn(type)}`)
  const found = yield* altered(running, tree, MODE.accessExclusive)
  if (found === undefined) return tag
  if (subname !== undefined)
    yield* (type === 'OBJECT_COLUMN' ? renameColumn : isOfTable ? renameConstraint : renameTrigger)(
      running,
      tableNamed(running, relation),
      subname,
      newname,
    )
  else if (found.kind === 'i') yield* renameIndex(running, found, newname)
  else yield* move(running, found, found.schema, newname)
  return tag
}

export function* setSchema(running: Running, tree: MoveRelation): Execution<string> {
  const tag = beginDefining(running, `ALTER ${kindIn(tree.objectType)}`)
  const found = yield* altered(running, tree, MODE.accessExclusive)
  if (found === undefined || found.schema === checkSchema(running, tree.newschema)) return tag
  if (found.kind === 'i') raise('42809', `cannot change schema of index "${found.name}"`)
  if (found.kind === 'S' && found.owner !== undefined)
    raise('0A000', 'cannot move an owned sequence into another schema')
  yield* move(running, found, tree.newschema, found.name)
  return tag
}
