/** Plans the expressions of a table that look at only one row: those of checks, indexes, generated columns and ALTER TABLE. */

import type { Columns } from '../../../../services/sql/values.ts'
import type { Running } from '../backend.ts'
import { columnTerm } from '../define/stored-terms.ts'
import { unmodelled } from '../errors.ts'
import type { Column, TableDefinition, UniqueIndex } from '../storage/catalog.ts'
import type { UsableIndex } from '../storage/indexes.ts'
import { Visibility } from '../storage/visibility.ts'
import { quotedName } from '../syntax/keywords.ts'
import type { Term, Word } from '../syntax/tree.ts'
import type { Datum, Type } from '../values/types.ts'
import { operation } from './calls.ts'
import { argumentOf, assigned, typed } from './coerce.ts'
import { planIn } from './expressions.ts'
import { columnsFrom, Scope } from './scope.ts'
import type { Planned, Planner, Range } from './scope.ts'

/** The function has the type of its result as a field. */
export const rowFunction = (
  planner: Planner,
  { name, columns }: Pick<Range, 'name' | 'columns'>,
  plan: (scope: Scope) => Planned,
) => {
  const scope = new Scope(planner)
  const { slot } = scope.addRange({ name, columns })
  const planned = plan(scope)
  const valueFor = (running: Running, row: Columns): Datum => {
    const rows = Object.assign([], { [slot]: { columns: row } })
    const evaluation = {
      running,
      rows,
      parameters: [],
      visibility: new Visibility(running, []),
      results: new Map(),
      changes: [],
    }
    const { done, value } = planned.get(evaluation).next()
    return done === true ? value : unmodelled('a constraint that waits')
  }
  return Object.assign(valueFor, { type: planned.type })
}

export const rowCondition = (planner: Planner, table: TableDefinition, term: Term) =>
  rowFunction(planner, table, (scope) =>
    argumentOf('CHECK', planIn(scope, 'check constraints', term), 'bool'),
  )

export const generatedValue = (scope: Scope, column: Column): Planned =>
  assigned(
    planIn(scope, 'column generation expressions', column.generatedAs as Term),
    column,
    'default expression',
  )

const SIDES = ['one', 'other']

/** An operator between two values of a type. */
const planOperator = (planner: Planner, operator: string, type: Type) => {
  const columns = SIDES.map((name) => ({ name, type }))
  const test = rowFunction(planner, { name: '', columns }, (scope) =>
    operation(
      operator,
      SIDES.map((name) => planIn(scope, 'index expressions', columnTerm(name))),
    ),
  )
  if (test.type !== 'bool') unmodelled(`EXCLUDE with the operator ${operator}`)
  return (running: Running, values: readonly Datum[]): boolean =>
    test(running, columnsFrom(columns, values)) === 1
}

/** An expression in the detail of an error. PostgreSQL prints all of it, and its casts. */
const shown = (term: Term): string => {
  if ('ColumnRef' in term) return quotedName((term.ColumnRef.fields[0] as Word).String.sval)
  const literal = 'TypeCast' in term ? term.TypeCast.arg : term
  const bounds = 'A_Const' in literal ? literal.A_Const.sval?.sval : undefined
  if (bounds !== undefined && /^[[(][)\]]$/.test(bounds)) return `'${bounds}'::text`
  if (!('FuncCall' in term)) return '…'
  const { funcname, args = [] } = term.FuncCall
  return `${funcname.at(-1)?.String.sval}(${(args as Term[]).map(shown).join(', ')})`
}

export const planIndex = (
  planner: Planner,
  table: TableDefinition,
  index: UniqueIndex,
): ((running: Running) => UsableIndex) => {
  const condition = index.where && rowCondition(planner, table, index.where)
  const parts = index.terms?.map((term) => ({
    name: shown(term),
    compute: rowFunction(planner, table, (scope) =>
      typed(planIn(scope, 'index expressions', term)),
    ),
  }))
  const { operators } = index
  const tests =
    operators &&
    parts?.map(({ compute }, at) => {
      const holds = planOperator(planner, operators[at] as string, compute.type)
      return (running: Running, rows: readonly Columns[]): boolean =>
        holds(
          running,
          rows.map((row) => compute(running, row)),
        )
    })
  return (running) => ({
    ...index,
    excludes: tests && ((...rows) => tests.every((test) => test(running, rows))),
    covers: (row) => condition === undefined || condition(running, row) === 1,
    compute:
      parts &&
      ((row) =>
        parts.map(({ name, compute }) => ({
          name,
          type: compute.type,
          value: compute(running, row),
        }))),
  })
}
