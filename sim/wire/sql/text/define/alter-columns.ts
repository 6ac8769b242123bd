/** The actions of ALTER TABLE that add a column or change one (src/backend/commands/tablecmds.c). */

import { MODE } from '../../../../services/sql/named-locks.ts'
import type { Execution } from '../../../../services/sql/waits.ts'
import { warn } from '../backend.ts'
import type { Running } from '../backend.ts'
import { raise } from '../errors.ts'
import { fitted, labelOf, typed } from '../plan/coerce.ts'
import { planIn } from '../plan/expressions.ts'
import { generatedValue, rowFunction } from '../plan/row-functions.ts'
import { Scope } from '../plan/scope.ts'
import type { Planned } from '../plan/scope.ts'
import { newPlanner } from '../plan/statement.ts'
import { defaultOf } from '../plan/target.ts'
import { lockTable } from '../storage/catalog.ts'
import type { Column, TableDefinition } from '../storage/catalog.ts'
import { unknownValues } from '../storage/gaps.ts'
import type { Gap } from '../storage/gaps.ts'
import type { Alteration } from '../syntax/definition-tree.ts'
import { columnFrom, typeFields, withDefault, withIdentity } from './columns.ts'
import { checkFilled, checkRows } from './constraints.ts'
import { change, changeColumn, remove, tableAt, withChanged } from './entries.ts'
import { gapFrom, newGap } from './find-gaps.ts'
import { checkKey, usesColumn } from './foreign-keys.ts'
import { checkGenerated } from './generated-columns.ts'
import { checkUnique } from './indexes.ts'
import { columnOf, columnText, findColumn, reportTaken } from './names.ts'
import { givenIn, setOptions, typeOption } from './sequences.ts'
import { newestRows, rewriteRows, withValues } from './stored-rows.ts'
import { columnTerm, inheritedGap } from './stored-terms.ts'

function* loseValues(
  running: Running,
  table: TableDefinition,
  name: string,
  { what }: Gap,
): Execution<void> {
  if (newestRows(running, table).length > 0)
    yield* changeColumn(running, table, name, { valuesGap: newGap(running, what) })
}

/** Computes a column of the rows that exist. If the model cannot, and there are any, the column gets a gap. */
function* fill(
  running: Running,
  table: TableDefinition,
  name: string,
  plan: (scope: Scope) => Planned,
): Execution<void> {
  try {
    const value = rowFunction(newPlanner(running, table, undefined), table, plan)
    yield* rewriteRows(
      running,
      table,
      withValues(running, table, name, (row) => value(running, row)),
    )
  } catch (error) {
    yield* loseValues(running, table, name, gapFrom(running, error, `the values of "${name}"`))
  }
}

export function* addColumn(
  running: Running,
  table: TableDefinition,
  { def, missing_ok: mayExist }: Alteration<'AT_AddColumn'>,
): Execution<void> {
  const name = def.ColumnDef.colname
  if (findColumn(table, name))
    return reportTaken(running, mayExist, '42701', columnText(table, name))
  const column = yield* columnFrom(running, table, def.ColumnDef)
  yield* change(running, table.id, ({ columns }) => ({ columns: [...columns, column] }))
  yield* checkGenerated(running, tableAt(running, table.id), column)
  if (unknownValues(columnOf(tableAt(running, table.id), name))) return
  const hasValues = column.generatedAs ?? column.byDefault ?? column.sequence ?? column.mayBeDomain
  if (hasValues && column.gap) yield* loseValues(running, table, name, column.gap)
  else if (hasValues) {
    yield* fill(running, table, name, (scope) =>
      column.generatedAs ? generatedValue(scope, column) : defaultOf(scope.planner, column),
    )
  }
  checkFilled(running, tableAt(running, table.id), name)
}

const notCast = (what: string, column: Column): never =>
  raise('42804', `${what} "${column.name}" cannot be cast automatically to type ${labelOf(column)}`)

/** USING does not apply to the default. */
const withConvertedDefault = (running: Running, before: Column, after: Column): Column => {
  const term = before.byDefault
  if (term === undefined) return after
  if (!before.defaultGap && !before.gap && !after.gap) {
    const value = planIn(
      new Scope(newPlanner(running, term, undefined)),
      'DEFAULT expressions',
      term,
    )
    if (!fitted(typed(value, before.type), after, 'assignment'))
      notCast('default for column', after)
  }
  return withDefault(running, after, term)
}

/** New values must fit all constraints. */
function* checkAgain(running: Running, table: TableDefinition, name: string): Execution<void> {
  checkFilled(running, table, name)
  for (const check of table.checks) if (!check.gap) checkRows(running, table, check)
  for (const index of table.uniques) if (!index.gap) checkUnique(running, table, index)
  for (const key of table.foreignKeys.filter((each) => usesColumn(each, table, name))) {
    for (const id of [key.child, key.parent])
      yield* lockTable(running, tableAt(running, id), MODE.accessExclusive)
    checkKey(running, key)
  }
}

export function* changeType(
  running: Running,
  table: TableDefinition,
  { name, def }: Alteration<'AT_AlterColumnType'>,
): Execution<void> {
  const before = columnOf(table, name)
  const using = def.ColumnDef.raw_default
  const term = using ?? columnTerm(name)
  const after = { ...before, ...typeFields(running, name, def.ColumnDef) }
  const keepsNulls =
    !using &&
    !before.valuesGap &&
    newestRows(running, table).every(({ version }) => !Object.hasOwn(version.columns, name))
  // In `tables`, the user says how to read the texts that a column of an unknown type has kept.
  const isReread = before.gap && !using && running.backend.loading?.file === undefined
  const source = isReread
    ? { ...table, columns: withChanged(table.columns, name, { gap: undefined }) }
    : table
  const gap = after.gap ?? inheritedGap(source, term)
  yield* changeColumn(running, table, name, { ...after, valuesGap: undefined })
  if (gap === undefined) {
    yield* fill(
      running,
      source,
      name,
      (scope) =>
        fitted(
          planIn(scope, 'transform expressions', term),
          after,
          isReread ? 'explicit' : 'assignment',
        ) ?? notCast(using ? 'result of USING clause for column' : 'column', after),
    )
  } else if (!keepsNulls) yield* loseValues(running, table, name, gap)
  const { defaultGap } = withConvertedDefault(running, before, after)
  yield* changeColumn(running, table, name, { defaultGap })
  if (before.isIdentity) setOptions(running, before.sequence as string, [typeOption(after)])
  yield* checkAgain(running, tableAt(running, table.id), name)
}

const ordinaryColumn = (table: TableDefinition, name: string): Column => {
  const column = columnOf(table, name)
  return column.isIdentity
    ? raise('42601', `${columnText(table, name)} is an identity column`)
    : column
}

export const setDefault = (
  running: Running,
  table: TableDefinition,
  { name, def }: Alteration<'AT_ColumnDefault'>,
): Execution<void> =>
  changeColumn(running, table, name, withDefault(running, ordinaryColumn(table, name), def))

export function* dropNotNull(
  running: Running,
  table: TableDefinition,
  { name }: { readonly name: string },
): Execution<void> {
  ordinaryColumn(table, name)
  if (
    table.uniques.some(
      ({ constraint, columns }) => constraint === 'PRIMARY KEY' && columns.includes(name),
    )
  )
    raise('42P16', `column "${name}" is in a primary key`)
  yield* changeColumn(running, table, name, { isRequired: false, requiredBy: undefined })
}

export function* addIdentity(
  running: Running,
  table: TableDefinition,
  { name, def }: Alteration<'AT_AddIdentity'>,
): Execution<void> {
  const column = columnOf(table, name)
  const after = yield* withIdentity(running, table, column, def.Constraint)
  const refuse = (text: string): never => raise('55000', `${columnText(table, name)} ${text}`)
  if (!column.isRequired) refuse('must be declared NOT NULL before identity can be added')
  if (column.isIdentity) refuse('is already an identity column')
  if ((column.byDefault ?? column.sequence) !== undefined) refuse('already has a default value')
  yield* changeColumn(running, table, name, after)
}

export function* changeIdentity(
  running: Running,
  table: TableDefinition,
  said: Alteration<'AT_SetIdentity' | 'AT_DropIdentity'>,
): Execution<void> {
  const { name } = said
  const { isIdentity, sequence } = columnOf(table, name)
  if (!isIdentity || sequence === undefined) {
    const text = `${columnText(table, name)} is not an identity column`
    return said.missing_ok ? warn(running, '00000', `${text}, skipping`) : raise('55000', text)
  }
  if (said.subtype === 'AT_DropIdentity') {
    yield* remove(running, sequence)
    return yield* changeColumn(running, table, name, {
      sequence: undefined,
      isIdentity: false,
      isGenerated: false,
    })
  }
  const { items } = said.def.List
  setOptions(running, sequence, items)
  const when = givenIn(items).get('generated')?.Integer?.ival
  if (when !== undefined)
    yield* changeColumn(running, table, name, { isGenerated: String.fromCharCode(when) === 'a' })
}
