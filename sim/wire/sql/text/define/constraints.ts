/** Adds constraints to a table, and checks its rows against them. */

import { MODE } from '../../../../services/sql/named-locks.ts'
import type { Execution } from '../../../../services/sql/waits.ts'
import { warn } from '../backend.ts'
import type { Running } from '../backend.ts'
import { raise } from '../errors.ts'
import { rowCondition } from '../plan/row-functions.ts'
import { newPlanner } from '../plan/statement.ts'
import { idOf, lockTable, namedAs } from '../storage/catalog.ts'
import type { Check, TableDefinition, UniqueIndex } from '../storage/catalog.ts'
import { constraintsOf, ownKeys } from '../storage/constraints.ts'
import { unknownValues } from '../storage/gaps.ts'
import type { Alteration, Constraint } from '../syntax/definition-tree.ts'
import type { Term } from '../syntax/tree.ts'
import { required } from './columns.ts'
import { change, changeColumn, create, tableAt, withChanged } from './entries.ts'
import { addExclusion } from './exclusions.ts'
import { gapIn, newGap } from './find-gaps.ts'
import { addForeignKey, changeKey, checkKey } from './foreign-keys.ts'
import { addUnique, renameIndex } from './indexes.ts'
import { checkConstraintName, columnOf, columnText, freeName, inSchema, namesOf } from './names.ts'
import { newestRows } from './stored-rows.ts'
import { columnsIn, inheritedGap, mapColumns } from './stored-terms.ts'

export const constraintText = (table: TableDefinition, name: string): string =>
  `constraint "${name}" of relation "${table.name}"`

/** Fails if a column is NOT NULL, and a row has no value in it. */
export const checkFilled = (running: Running, table: TableDefinition, column: string): void => {
  const found = columnOf(table, column)
  if (
    found.isRequired &&
    !unknownValues(found) &&
    newestRows(running, table).some(({ version }) => !Object.hasOwn(version.columns, column))
  )
    raise('23502', `${columnText(table, column)} contains null values`, {
      table: table.name,
      column,
    })
}

export function* setNotNull(
  running: Running,
  table: TableDefinition,
  { name }: { readonly name: string },
): Execution<void> {
  const column = columnOf(table, name)
  if (column.isRequired) return
  yield* changeColumn(running, table, name, required(table, column))
  checkFilled(running, tableAt(running, table.id), name)
}

export const checkRows = (
  running: Running,
  table: TableDefinition,
  { name, term, isUnchecked }: Check,
): void => {
  if (inheritedGap(table, term)) return
  const test = rowCondition(newPlanner(running, term, undefined), table, term)
  if (
    !isUnchecked &&
    newestRows(running, table).some(({ version }) => test(running, version.columns) === 0)
  )
    raise('23514', `check ${constraintText(table, name)} is violated by some row`, {
      table: table.name,
      constraint: name,
    })
}

/** Checks and triggers are evaluated in the order of their names. */
export const inOrder = <Item extends { readonly name: string }>(items: readonly Item[]): Item[] =>
  items.toSorted((left, right) => (left.name < right.name ? -1 : 1))

function* addCheck(running: Running, table: TableDefinition, said: Constraint): Execution<void> {
  const term = mapColumns(said.raw_expr as Term)
  const used = columnsIn(table, term)
  const name = said.conname ?? freeName(running, table, used.length === 1 ? used : [], 'check')
  const check = { name, term, isUnchecked: said.skip_validation }
  const gap = gapIn(running, `the constraint "${name}"`, () => {
    checkRows(running, table, { ...check, isUnchecked: true })
    checkConstraintName(table, name)
    checkRows(running, table, check)
  })
  yield* change(running, table.id, ({ checks }) => ({
    checks: inOrder([...checks, { ...check, gap }]),
  }))
}

/** Gives an index the name of the constraint that takes it over. */
function* adoptedIndex(
  running: Running,
  table: TableDefinition,
  former: string,
  name = former,
): Execution<UniqueIndex> {
  const entry =
    namedAs(running, idOf(table.schema, former)) ??
    raise('42704', `index "${former}" does not exist`)
  const index =
    table.uniques.find((each) => each.name === former) ??
    raise('42809', `"${former}" is not a unique index`)
  if (index.constraint) raise('55000', `index "${former}" is already associated with a constraint`)
  if (index.terms) raise('42809', `index "${former}" contains expressions`)
  if (index.where) raise('42809', `"${former}" is a partial index`)
  if (name !== former) {
    warn(
      running,
      '00000',
      `ALTER TABLE / ADD CONSTRAINT USING INDEX will rename index "${former}" to "${name}"`,
    )
    yield* renameIndex(running, entry, name)
  }
  return { ...index, name }
}

function* newIndex(
  running: Running,
  table: TableDefinition,
  said: Constraint,
): Execution<UniqueIndex> {
  const columns = namesOf(said.keys)
  const uses = [...columns, ...namesOf(said.including)]
  for (const name of uses) columnOf(table, name, `column "${name}" named in key`)
  const name =
    said.conname ??
    (said.contype === 'CONSTR_PRIMARY'
      ? freeName(running, table, [], 'pkey')
      : freeName(running, table, uses, 'key'))
  yield* create(running, { ...inSchema('i', table.schema, name), owner: table.id, uses })
  const index = {
    name: checkConstraintName(table, name),
    columns,
    nullsAreEqual: said.nulls_not_distinct,
  }
  yield* addUnique(running, table, index)
  return index
}

function* addKey(running: Running, table: TableDefinition, said: Constraint): Execution<void> {
  const isPrimary = said.contype === 'CONSTR_PRIMARY'
  const constraint = isPrimary ? 'PRIMARY KEY' : 'UNIQUE'
  if (isPrimary && table.uniques.some((each) => each.constraint === constraint))
    raise('42P16', `multiple primary keys for table "${table.name}" are not allowed`)
  const { name, columns } = yield* said.indexname === undefined
    ? newIndex(running, table, said)
    : adoptedIndex(running, table, said.indexname, said.conname)
  const timing = said.deferrable && {
    isDeferrable: said.deferrable,
    gap: newGap(running, `the deferrable key "${name}"`),
  }
  yield* change(running, table.id, ({ uniques }) => ({
    uniques: withChanged(uniques, name, { constraint, ...timing }),
  }))
  if (isPrimary) for (const column of columns) yield* setNotNull(running, table, { name: column })
}

export const addConstraint = (
  running: Running,
  table: TableDefinition,
  said: Constraint,
): Execution<void> => {
  if (said.contype === 'CONSTR_CHECK') return addCheck(running, table, said)
  if (said.contype === 'CONSTR_EXCLUSION') return addExclusion(running, table, said)
  return (said.contype === 'CONSTR_FOREIGN' ? addForeignKey : addKey)(running, table, said)
}

const typeOf = (table: TableDefinition, name: string): string =>
  constraintsOf(table).find((each) => each.name === name)?.type ??
  raise('42704', `${constraintText(table, name)} does not exist`)

export function* validateConstraint(
  running: Running,
  table: TableDefinition,
  { name }: Alteration<'AT_ValidateConstraint'>,
): Execution<void> {
  if (/PRIMARY|UNIQUE|EXCLUDE/.test(typeOf(table, name)))
    raise('42809', `cannot validate ${constraintText(table, name)}`)
  const valid = { isUnchecked: false }
  const key = ownKeys(table).find((each) => each.name === name)
  const check = table.checks.find((each) => each.name === name)
  if (key?.isUnchecked) {
    yield* lockTable(running, tableAt(running, key.parent), MODE.rowShare)
    checkKey(running, { ...key, ...valid })
    yield* changeKey(running, key, valid)
  } else if (check?.isUnchecked) {
    if (!check.gap) checkRows(running, table, { ...check, ...valid })
    yield* change(running, table.id, ({ checks }) => ({ checks: withChanged(checks, name, valid) }))
  }
}

export function* alterConstraint(
  running: Running,
  table: TableDefinition,
  { def }: Alteration<'AT_AlterConstraint'>,
): Execution<void> {
  const { conname, initdeferred } = def.ATAlterConstraint
  if (typeOf(table, conname) !== 'FOREIGN KEY')
    raise('42809', `${constraintText(table, conname)} is not a foreign key constraint`)
  for (const key of ownKeys(table))
    if (key.name === conname) yield* changeKey(running, key, { isDeferred: initdeferred === true })
}
