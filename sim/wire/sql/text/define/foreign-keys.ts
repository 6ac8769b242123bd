/** Defines foreign keys. The child and the parent each have a copy. */

import { MODE } from '../../../../services/sql/named-locks.ts'
import type { Columns } from '../../../../services/sql/values.ts'
import type { Execution } from '../../../../services/sql/waits.ts'
import type { Running } from '../backend.ts'
import { raise } from '../errors.ts'
import { labelOf } from '../plan/coerce.ts'
import { columnsFrom, valueAt } from '../plan/scope.ts'
import { lockTable } from '../storage/catalog.ts'
import type { Column, ForeignKey, Named, TableDefinition, UniqueIndex } from '../storage/catalog.ts'
import { hasUnknownShape, isReadable } from '../storage/gaps.ts'
import { entryFor, keyText } from '../storage/indexes.ts'
import type { Constraint } from '../syntax/definition-tree.ts'
import type { Relation } from '../syntax/tree.ts'
import { contextOf } from '../value-context.ts'
import { conversion, isImplicit } from '../values/casts.ts'
import { change, lockedTable, tableAt } from './entries.ts'
import { newGap } from './find-gaps.ts'
import { checkConstraintName, columnOf, freeName, namesOf } from './names.ts'
import { newestRows } from './stored-rows.ts'

const ACTIONS = {
  a: 'no action',
  r: 'restrict',
  c: 'cascade',
  n: 'set null',
  d: 'set default',
} as const

/** The types of each family can be compared with each other. */
const FAMILIES = [/^int\d$/, /^float\d$/, /^(?:date|timestamp|timestamptz)$/]

export const usesColumn = (key: ForeignKey, { id }: Named, name: string): boolean =>
  (key.child === id && key.columns.includes(name)) ||
  (key.parent === id && key.parentColumns.includes(name))

/** The index on which a key to these columns depends. */
export const indexFor = (
  { uniques }: TableDefinition,
  names: readonly string[],
): UniqueIndex | undefined =>
  uniques.find(
    ({ where, terms, columns }) =>
      !where &&
      !terms &&
      columns.length === names.length &&
      columns.every((name) => names.includes(name)),
  )

function* changeCopies(
  running: Running,
  { child, parent }: ForeignKey,
  edit: (keys: readonly ForeignKey[]) => readonly ForeignKey[],
): Execution<void> {
  for (const id of new Set([child, parent]))
    yield* change(running, id, ({ foreignKeys }) => ({ foreignKeys: edit(foreignKeys) }))
}

const isSame = (one: ForeignKey, other: ForeignKey): boolean =>
  one.child === other.child && one.name === other.name

export const changeKey = (
  running: Running,
  key: ForeignKey,
  fields: Partial<ForeignKey>,
): Execution<void> =>
  changeCopies(running, key, (keys) =>
    keys.map((each) => (isSame(each, key) ? { ...each, ...fields } : each)),
  )

export function* dropKey(running: Running, key: ForeignKey): Execution<void> {
  for (const id of [key.child, key.parent])
    yield* lockTable(running, tableAt(running, id), MODE.accessExclusive)
  yield* changeCopies(running, key, (keys) => keys.filter((each) => !isSame(each, key)))
}

const columnsOf = (table: TableDefinition, names: readonly string[]): readonly Column[] =>
  names.map((name) =>
    columnOf(table, name, `column "${name}" referenced in foreign key constraint`),
  )

/** The type in which a column of the child is compared with one of the parent. */
const comparedAs = ({ name }: ForeignKey, from: Column, to: Column): Column['type'] => {
  if (from.gap || to.gap || isImplicit(from.type, to.type)) return to.type
  if (FAMILIES.some((family) => family.test(from.type) && family.test(to.type))) return from.type
  const detail = `Key columns "${from.name}" of the referencing table and "${to.name}" of the referenced table are of incompatible types: ${labelOf(from)} and ${labelOf(to)}.`
  return raise('42804', `foreign key constraint "${name}" cannot be implemented`, { detail })
}

/** Checks the types of its columns, and the rows that exist. */
export const checkKey = (running: Running, key: ForeignKey): void => {
  const [child, parent] = [tableAt(running, key.child), tableAt(running, key.parent)]
  if (hasUnknownShape(parent) || hasUnknownShape(child)) return
  const [from, to] = [columnsOf(child, key.columns), columnsOf(parent, key.parentColumns)]
  const types = from.map((column, at) => comparedAs(key, column, to[at] as Column))
  if (key.isUnchecked || !isReadable(child) || !isReadable(parent)) return
  const compared = {
    ...child,
    columns: from.map((column, at) => ({ ...column, type: types[at] as Column['type'] })),
  }
  const entryOf = (columns: readonly Column[], row: Columns): string | undefined => {
    const values = columns.map(({ name, type }, at) => {
      const value = valueAt(row, name)
      return value === null
        ? null
        : (conversion(type, types[at] ?? type, 'implicit')?.(value, contextOf(running)) ?? null)
    })
    return entryFor(compared, key, columnsFrom(from, values))
  }
  const present = new Set(
    newestRows(running, parent).map(({ version }) => entryOf(to, version.columns)),
  )
  for (const { version } of newestRows(running, child)) {
    const entry = entryOf(from, version.columns)
    if (entry === undefined || present.has(entry)) continue
    const detail = `${keyText(child, key, version.columns)} is not present in table "${parent.name}".`
    raise(
      '23503',
      `insert or update on table "${child.name}" violates foreign key constraint "${key.name}"`,
      { detail, table: child.name, constraint: key.name },
    )
  }
}

const referenced = (parent: TableDefinition, names: readonly string[]): readonly string[] => {
  const table = `referenced table "${parent.name}"`
  if (names.length === 0)
    return (
      parent.uniques.find(({ constraint }) => constraint === 'PRIMARY KEY')?.columns ??
      raise('42704', `there is no primary key for ${table}`)
    )
  columnsOf(parent, names)
  return indexFor(parent, names)
    ? names
    : raise('42830', `there is no unique constraint matching given keys for ${table}`)
}

const unmodelledClause = ({
  fk_attrs: columns = [],
  fk_matchtype: match,
  fk_del_set_cols: set = columns,
}: Constraint): string | undefined => {
  if (match === 'f' && columns.length > 1) return 'MATCH FULL'
  return set.length < columns.length ? 'an action for some of the columns' : undefined
}

export function* addForeignKey(
  running: Running,
  child: TableDefinition,
  said: Constraint,
): Execution<void> {
  const columns = namesOf(said.fk_attrs)
  const name = checkConstraintName(child, said.conname ?? freeName(running, child, columns, 'fkey'))
  const parent = yield* lockedTable(running, said.pktable as Relation, MODE.shareRowExclusive)
  if (parent.isUnlogged && !child.isUnlogged)
    raise('42P16', 'constraints on permanent tables may reference only permanent tables')
  if (!hasUnknownShape(child)) columnsOf(child, columns)
  const parentColumns = hasUnknownShape(parent)
    ? namesOf(said.pk_attrs ?? said.fk_attrs)
    : referenced(parent, namesOf(said.pk_attrs))
  if (parentColumns.length !== columns.length)
    raise('42830', 'number of referencing and referenced columns for foreign key disagree')
  const clause = unmodelledClause(said)
  const key: ForeignKey = {
    name,
    child: child.id,
    columns,
    parent: parent.id,
    parentColumns,
    onDelete: ACTIONS[said.fk_del_action ?? 'a'],
    onUpdate: ACTIONS[said.fk_upd_action ?? 'a'],
    isDeferred: said.initdeferred === true,
    isUnchecked: said.skip_validation,
    gap:
      clause === undefined ? undefined : newGap(running, `${clause} in the foreign key "${name}"`),
  }
  checkKey(running, key)
  yield* changeCopies(running, key, (keys) => [...keys, key])
}
