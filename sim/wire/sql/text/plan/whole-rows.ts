/** Plans rows as values: `json_agg(t)`, `(t).id`. They may stand only where their fields are read (manual, rowtypes). */

import { unmodelled } from '../errors.ts'
import type { FunctionCall, Term } from '../syntax/tree.ts'
import { packed, unpacked } from '../values/arrays.ts'
import { fieldsOf, rowType } from '../values/types.ts'
import type { Field } from '../values/types.ts'
import { immediate, mapped, typed } from './coerce.ts'
import { columnsOf, NO_ROW, valueAt, valuesOf } from './scope.ts'
import type { ColumnUse, Planned, Range, Scope } from './scope.ts'
import { calledName, namesIn, termFor } from './terms.ts'

type PlanTerm = (term: Term) => Planned

export const wholeRowAsValue = (): never => unmodelled('a whole row as a value')

const levelsOf = (scope: Scope | undefined): readonly Scope[] =>
  scope === undefined ? [] : [scope, ...levelsOf(scope.outer)]

/** The range that `t` or `t.*` stands for. A column with the name `t` goes first, even one of an outer query. */
export const rangeIn = (scope: Scope, term: Term): Range | undefined => {
  const [name, second, third] = namesIn(term)
  if (name === undefined || (second ?? '*') !== '*' || third !== undefined) return undefined
  const levels = levelsOf(scope)
  const range = levels.flatMap(({ ranges }) => ranges).find((each) => each.name === name)
  const isColumn = range && !second && levels.some((level) => level.ownColumn(undefined, name))
  return isColumn ? undefined : range
}

/** The only column of a function, if its name stands for that. */
export const scalarOf = (range: Range): ColumnUse | undefined =>
  range.isScalar ? columnsOf(range)[0] : undefined

/** How a range is used as a whole. */
export const useOf = (range: Range): ColumnUse =>
  scalarOf(range) ?? { range, name: '*', type: 'unknown' }

/** `(t).name` is the column `t.name`. Other terms stay as they are. */
export const simplified = (scope: Scope, term: Term): Term => {
  if (!('A_Indirection' in term)) return term
  const {
    arg,
    indirection: [part],
  } = term.A_Indirection
  const range = rangeIn(scope, arg)
  return range && !range.isScalar && 'String' in part
    ? termFor({ ...useOf(range), name: part.String.sval })
    : term
}

const rowOfFields = (names: readonly string[], values: readonly Planned[]): Planned => ({
  type: rowType(values.map(({ type }, at) => ({ name: names[at] ?? `f${at + 1}`, type }))),
  *get(evaluation) {
    return packed(yield* valuesOf(evaluation, values))
  },
})

const wholeRow = (scope: Scope, range: Range, plan: PlanTerm): Planned => {
  const names = range.columns.map(({ name }) => name)
  if (range.isPartial || new Set(names).size < names.length || names.length === 0) wholeRowAsValue()
  const level = levelsOf(scope).find(({ ranges }) => ranges.includes(range))
  level?.uses.push(useOf(range))
  const row = rowOfFields(
    names,
    columnsOf(range).map((column) => plan(termFor(column))),
  )
  return {
    type: row.type,
    *get(evaluation) {
      const isMissing = evaluation.rows[range.slot] === NO_ROW
      return isMissing ? null : yield* row.get(evaluation)
    },
  }
}

/** Plans a term that may be a row. */
export const rowOrValue = (scope: Scope, term: Term, plan: PlanTerm): Planned => {
  if ('RowExpr' in term)
    return rowOfFields(
      [],
      term.RowExpr.args.map((each) => typed(plan(each))),
    )
  const range = rangeIn(scope, term)
  if (range !== undefined) return range.isScalar ? plan(term) : wholeRow(scope, range, plan)
  const [name, table] = namesIn(term).toReversed()
  const column = name === undefined ? undefined : scope.ownColumn(table, name)
  if (column === undefined || fieldsOf(column.type) === undefined) return plan(term)
  scope.uses.push(column)
  return immediate(column.type, ({ rows }) =>
    valueAt(rows[column.range.slot]?.columns ?? {}, column.name),
  )
}

const TAKING_ROWS = /^(?:count|row_to_json|to_jsonb?|jsonb?_(?:agg|build_array|build_object))$/

/** How the arguments of a call are planned. */
export const argumentsOf = (scope: Scope, call: FunctionCall, plan: PlanTerm): PlanTerm =>
  TAKING_ROWS.test(calledName(call)) ? (term) => rowOrValue(scope, term, plan) : plan

const fieldsIn = ({ type }: Planned): readonly Field[] =>
  fieldsOf(type) ?? unmodelled('a field of a value that is no row')

/** `(row).name`. */
export const fieldOf = (row: Planned, name: string): Planned => {
  const fields = fieldsIn(row)
  const at = fields.findIndex((each) => each.name === name)
  const { type } = fields[at] ?? unmodelled(`the field ${name}, which its row lacks,`)
  return mapped(row, type, (value) => unpacked(value)[at] ?? null)
}

/** The terms that `(row).*` stands for; undefined for other terms. */
export const allFields = (
  scope: Scope,
  term: Term,
  plan: PlanTerm,
): readonly Term[] | undefined => {
  if (!('A_Indirection' in term && 'A_Star' in term.A_Indirection.indirection[0])) return undefined
  const { arg } = term.A_Indirection
  return fieldsIn(rowOrValue(scope, arg, plan)).map(({ name }) => ({
    A_Indirection: { arg, indirection: [{ String: { sval: name } }] },
  }))
}
