/** Plans expressions: finds their columns and types, and makes the functions that evaluate them. */

import { tableOf } from '../../../../services/sql/memory.ts'
import { raise, unmodelled } from '../errors.ts'
import { SYSTEM_COLUMNS } from '../storage/transaction-ids.ts'
import { textConstant } from '../syntax/nodes.ts'
import type { Case, Term, Terms } from '../syntax/tree.ts'
import { severalDimensions } from '../values/arrays.ts'
import type { SizedType } from '../values/casts.ts'
import { withLastField } from '../values/interval-fields.ts'
import { elementOf, fieldsOf, orderOf } from '../values/types.ts'
import type { Datum, Type } from '../values/types.ts'
import { arrayFrom, subscripted } from './arrays.ts'
import { functionCall, operation, writtenCall } from './calls.ts'
import {
  argumentOf,
  constant,
  fitted,
  immediate,
  labelOf,
  literal,
  mapped,
  parameter,
  typed,
  unified,
  writtenType,
} from './coerce.ts'
import { held, junction, writtenOperation } from './conditions.ts'
import { rowAsValue } from './row-comparisons.ts'
import { valueAt, valuesOf } from './scope.ts'
import type { Planned, Range, Scope } from './scope.ts'
import { planSubquery } from './subqueries.ts'
import { termFor } from './terms.ts'
import { usable } from './unknown-columns.ts'
import type { Passage } from './unknown-columns.ts'
import {
  argumentsOf,
  fieldOf,
  rangeIn,
  rowOrValue,
  scalarOf,
  simplified,
  wholeRowAsValue,
} from './whole-rows.ts'

export const columnOf = ({ slot, table }: Range, name: string, type: Type): Planned => {
  const [, ofHeader] = SYSTEM_COLUMNS.get(name) ?? []
  if (table === undefined || ofHeader === undefined)
    return immediate(type, ({ rows }) => valueAt(rows[slot]?.columns ?? {}, name))
  return immediate(type, ({ rows, running }) => {
    const header = rows[slot]?.stored?.version.header
    return header === undefined ? null : ofHeader(header, tableOf(running.state, table.id))
  })
}

const columnRef = (scope: Scope, tree: Terms['ColumnRef'], passage?: Passage): Planned => {
  const whole = rangeIn(scope, { ColumnRef: tree })
  if (whole !== undefined) return planTerm(scope, termFor(scalarOf(whole) ?? wholeRowAsValue()))
  const names = tree.fields.map((field) =>
    'String' in field ? field.String.sval : wholeRowAsValue(),
  )
  const name = names.at(-1) as string
  const [range, type] = scope.find(names.at(-2), name)
  if (names.length > 2 && range.table && range.table.schema !== names[0]) scope.noRange(range.name)
  if (fieldsOf(type) !== undefined) wholeRowAsValue()
  return usable(scope.planner, range, name, columnOf(range, name, type), passage)
}

const castTo = (inner: Planned, sized: SizedType): Planned =>
  fitted(inner, sized, 'explicit') ??
  raise('42846', `cannot cast type ${labelOf(inner)} to ${labelOf(sized)}`)

const cast = (scope: Scope, { arg, typeName }: Terms['TypeCast']): Planned => {
  const sized = writtenType(scope.planner, typeName)
  const element = elementOf(sized.type)
  if ('A_ArrayExpr' in arg && element !== undefined) {
    const given = planAll(scope, arg.A_ArrayExpr.elements ?? [])
    if (given.some(({ type }) => elementOf(type))) severalDimensions()
    return arrayFrom(
      given.map((each) => castTo(each, { ...sized, type: element })),
      element,
    )
  }
  const [mask] = sized.type === 'interval' ? sized.sizes : []
  const text = mask !== undefined && 'A_Const' in arg && arg.A_Const.sval?.sval
  return castTo(planTerm(scope, text ? textConstant(withLastField(text, mask)) : arg), sized)
}

/** The function that each keyword calls, and the type that it gives. */
const VALUE_FUNCTIONS: Readonly<Record<string, readonly [string, Type]>> = {
  CURRENT_TIMESTAMP: ['now', 'timestamptz'],
  LOCALTIMESTAMP: ['now', 'timestamp'],
  CURRENT_DATE: ['now', 'date'],
  LOCALTIME: ['now', 'time'],
  CURRENT_SCHEMA: ['current_schema', 'name'],
  CURRENT_CATALOG: ['current_database', 'name'],
  CURRENT_USER: ['current_user', 'name'],
  CURRENT_ROLE: ['current_user', 'name'],
  SESSION_USER: ['current_user', 'name'],
  USER: ['current_user', 'name'],
}

const test = (inner: Planned, holds: (value: Datum) => boolean): Planned => ({
  type: 'bool',
  *get(evaluation) {
    return Number(holds(yield* inner.get(evaluation)))
  },
})

const choice = (scope: Scope, { arg, args, defresult }: Case): Planned => {
  const subject = arg && held(scope, typed(planTerm(scope, arg)))
  const branches = args.map(({ CaseWhen: { expr, result } }) => {
    const when = planTerm(scope, expr)
    const condition =
      subject === undefined
        ? argumentOf('CASE/WHEN', when, 'bool')
        : operation('=', [subject.use, when])
    return { condition, result: planTerm(scope, result) }
  })
  const otherwise = planTerm(scope, defresult ?? { A_Const: { isnull: true } })
  const [type, results] = unified('CASE', [otherwise, ...branches.map(({ result }) => result)])
  return {
    type,
    *get(evaluation) {
      if (subject !== undefined) yield* subject.store(evaluation)
      for (const [at, { condition }] of branches.entries()) {
        if ((yield* condition.get(evaluation)) === 1)
          return yield* (results[at + 1] as Planned).get(evaluation)
      }
      return yield* (results[0] as Planned).get(evaluation)
    },
  }
}

const planAll = (scope: Scope, terms: readonly Term[]): readonly Planned[] =>
  terms.map((term) => planTerm(scope, term))

const PLANS: { readonly [Kind in keyof Terms]: (scope: Scope, tree: Terms[Kind]) => Planned } = {
  A_Const: (scope, tree) => literal(scope.planner, tree),
  ParamRef: (scope, { number }) => parameter(scope.planner, number),
  ColumnRef: columnRef,
  TypeCast: cast,
  A_Expr: (scope, tree) => writtenOperation(scope, tree, (term) => planTerm(scope, term)),
  FuncCall: (scope, tree) =>
    writtenCall(
      scope,
      tree,
      argumentsOf(scope, tree, (term) => planTerm(scope, term)),
    ),
  BoolExpr(scope, { boolop, args }) {
    const name = boolop.replace('_EXPR', '')
    const parts = args.map((term) => argumentOf(name, planTerm(scope, term), 'bool'))
    if (name === 'NOT') return mapped(parts[0] as Planned, 'bool', (value) => 1 - Number(value))
    return junction(name === 'OR' ? 1 : 0, parts)
  },
  NullTest: (scope, { arg, nulltesttype }) =>
    test(
      planPassed(scope, arg, 'opaque'),
      (value) => (value === null) === (nulltesttype === 'IS_NULL'),
    ),
  BooleanTest(scope, { arg, booltesttype: kind }) {
    const inner = argumentOf(kind.replaceAll('_', ' '), planTerm(scope, arg), 'bool')
    return test(
      inner,
      (value) => (value === Number(kind.endsWith('TRUE'))) !== kind.includes('NOT'),
    )
  },
  SQLValueFunction(_, { op, typmod = 0 }) {
    const [name, type] = VALUE_FUNCTIONS[op.replace(/^SVFOP_|_N$/g, '')] ?? unmodelled(op)
    return castTo(functionCall(name, []), { type, sizes: typmod < 0 ? [] : [typmod] })
  },
  A_ArrayExpr: (scope, { elements = [] }) => arrayFrom(planAll(scope, elements)),
  A_Indirection(scope, tree) {
    const plan = (term: Term): Planned => planTerm(scope, term)
    const column = simplified(scope, { A_Indirection: tree })
    if ('ColumnRef' in column) return plan(column)
    const {
      arg,
      indirection: [part],
    } = tree
    if ('A_Indices' in part) return subscripted(plan(arg), plan(part.A_Indices.uidx))
    return 'String' in part
      ? fieldOf(rowOrValue(scope, arg, plan), part.String.sval)
      : wholeRowAsValue()
  },
  RowExpr: rowAsValue,
  CoalesceExpr(scope, { args }) {
    const [type, alternatives] = unified('COALESCE', planAll(scope, args))
    return {
      type,
      *get(evaluation) {
        let value: Datum = null
        for (const each of alternatives) value ??= yield* each.get(evaluation)
        return value
      },
    }
  },
  MinMaxExpr(scope, { op, args }) {
    const [type, alternatives] = unified(op.replace('IS_', ''), planAll(scope, args))
    const [compare, sign] = [orderOf(type), op === 'IS_LEAST' ? 1 : -1]
    return {
      type,
      *get(evaluation) {
        const values = (yield* valuesOf(evaluation, alternatives)).filter((value) => value !== null)
        return values.sort((one, other) => compare(one, other) * sign)[0] ?? null
      },
    }
  },
  CaseExpr: choice,
  SubLink: (scope, tree) => planSubquery(scope, tree, (term) => planTerm(scope, term)),
  Unread: (_, { what, mayBeMistake }) =>
    unmodelled(what, mayBeMistake ? { kind: 'syntax' } : undefined),
  SetToDefault: () => raise('42601', 'DEFAULT is not allowed in this context'),
}

export const planTerm = (scope: Scope, term: Term): Planned => {
  const [[kind, tree]] = Object.entries(term) as [[keyof Terms, never]]
  return PLANS[kind](scope, tree)
}

/** Plans an expression in a place that also allows a column whose type is not modelled. */
export const planPassed = (scope: Scope, term: Term, passage: Passage): Planned =>
  'ColumnRef' in term ? columnRef(scope, term.ColumnRef, passage) : planTerm(scope, term)

/** Plans an expression in a clause that allows no aggregates. */
export const planIn = (scope: Scope, clause: string, term: Term): Planned => {
  const { aggregates } = scope
  scope.aggregates = clause
  const planned = planTerm(scope, term)
  scope.aggregates = aggregates
  return planned
}

/** A WHERE; true if there is none. */
export const planWhere = (scope: Scope, term: Term | undefined): Planned =>
  term === undefined
    ? constant('bool', 1)
    : argumentOf('WHERE', planIn(scope, 'WHERE', term), 'bool')
