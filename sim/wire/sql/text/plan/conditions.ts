/** Plans the constructs that compare: AND, OR, IN, ANY, BETWEEN, IS DISTINCT FROM. Their logic has three values. */

import type { Execution } from '../../../../services/sql/waits.ts'
import { raise, unmodelled } from '../errors.ts'
import type { Operation, Term } from '../syntax/tree.ts'
import { unpacked } from '../values/arrays.ts'
import { compatibleType } from '../values/casts.ts'
import { arrayOf, elementOf } from '../values/types.ts'
import type { Datum, Type } from '../values/types.ts'
import { arrayFrom } from './arrays.ts'
import { operation, operatorFor } from './calls.ts'
import { constant, converted, immediate, typed } from './coerce.ts'
import { byFields } from './row-comparisons.ts'
import { valueAt } from './scope.ts'
import type { Evaluation, Planned, Scope } from './scope.ts'

/** OR if `deciding` is 1, AND if it is 0. */
export const junction = (deciding: 0 | 1, parts: readonly Planned[]): Planned => ({
  type: 'bool',
  *get(evaluation) {
    let result: Datum = 1 - deciding
    for (const part of parts) {
      const value = yield* part.get(evaluation)
      if (value === deciding) return deciding
      if (value === null) result = null
    }
    return result
  },
})

/** A value that is computed once and used in other expressions: `store` computes it, `use` reads it. */
export const held = (scope: Scope, inner: Planned) => {
  const slot = scope.planner.slots++
  let source = inner
  const reader = (type: Type): Planned =>
    immediate(type, ({ rows }) => valueAt(rows[slot]?.columns ?? {}, 'value'))
  const as = (type: Type): Planned => reader((source = typed(inner, type)).type)
  const set = ({ rows }: Evaluation, value: Datum): Datum => {
    rows[slot] = { columns: value === null ? {} : { value } }
    return value
  }
  return {
    use: inner.as === undefined ? reader(inner.type) : { ...reader('unknown'), as },
    set,
    *store(evaluation: Evaluation): Execution<Datum> {
      return set(evaluation, yield* source.get(evaluation))
    },
  }
}

/** Whether a comparison is true for any of some rows, or for all. Each pair has a value, and the type of the field that it is compared with. */
export const quantified = (
  scope: Scope,
  { name, isAll }: { readonly name: string; readonly isAll: boolean },
  pairs: readonly (readonly [value: Planned, field: Planned])[],
  rowsOf: (evaluation: Evaluation) => Execution<readonly (readonly Datum[])[] | null>,
): Planned => {
  if (pairs.length > 1 && name !== '=' && name !== '<>')
    unmodelled(`the operator ${name} for the rows of a subquery`)
  const sides = pairs.map(([value, field]) => [held(scope, value), held(scope, field)] as const)
  const tests = sides.map(([value, field]) => operation(name, [value.use, field.use]))
  if (tests.some(({ type }) => type !== 'bool'))
    raise('42809', 'op ANY/ALL (array) requires operator to yield boolean')
  const test = junction(name === '=' ? 0 : 1, tests)
  return {
    type: 'bool',
    *get(evaluation) {
      for (const [value] of sides) yield* value.store(evaluation)
      const rows = yield* rowsOf(evaluation)
      let result: Datum = rows === null ? null : Number(isAll)
      for (const row of rows ?? []) {
        sides.forEach(([, field], at) => field.set(evaluation, row[at] ?? null))
        const found = yield* test.get(evaluation)
        if (found === Number(!isAll)) return found
        if (found === null) result = null
      }
      return result
    },
  }
}

type PlanTerm = (term: Term) => Planned

/** `= ANY (array)`. An array in quotes gets the type that the operator takes. */
const inArray = (
  scope: Scope,
  name: string,
  isAll: boolean,
  left: Planned,
  right: Planned,
): Planned => {
  let array = right
  const as = (type: Type): Planned => {
    array = typed(right, arrayOf(type))
    return constant(type, null)
  }
  const element =
    right.as === undefined
      ? constant(
          elementOf(right.type) ??
            raise('42809', 'op ANY/ALL (array) requires array on right side'),
          null,
        )
      : { ...right, as }
  return quantified(scope, { name, isAll }, [[left, element]], function* (evaluation) {
    const given = yield* array.get(evaluation)
    return given === null ? null : unpacked(given).map((each) => [each])
  })
}

/** Items without columns become an array if they have a common type. The others are compared one by one (transformAExprIn). */
const inList = (
  scope: Scope,
  name: string,
  left: Planned,
  terms: readonly Term[],
  plan: PlanTerm,
): Planned => {
  const planned = terms.map((term) => scope.withRangesUsed(() => plan(term)))
  const items = planned.map(([item]) => item)
  const fixed = planned.flatMap(([item, ranges]) => (ranges.length === 0 ? item : []))
  const type = compatibleType([left, ...fixed].map((each) => each.type))
  const isAll = name !== '='
  const test = (item: Planned): Planned => operation(name, [left, item])
  if (type === undefined || elementOf(type) !== undefined || fixed.length < 2)
    return junction(isAll ? 0 : 1, items.map(test))
  const array = arrayFrom(fixed.map((each) => converted(each, type, 'implicit') as Planned))
  const others = items.filter((item) => !fixed.includes(item))
  return junction(isAll ? 0 : 1, [inArray(scope, name, isAll, left, array), ...others.map(test)])
}

/** NULLIF gives its first argument as `=` has got it. The real server compares whole numbers or times of two types without a cast. */
const asCompared = (left: Planned, right: Planned): Planned => {
  if ([left, right].every(({ type }) => /^(?:int\d|date|timestamp(?:tz)?)$/.test(type))) return left
  return converted(left, operatorFor('=', [left, right]).takes[0] as Type, 'implicit') as Planned
}

/** The constructs that need both operands and whether they are equal. */
const withEquality = (scope: Scope, kind: string, left: Planned, right: Planned): Planned => {
  const one = held(scope, kind === 'AEXPR_NULLIF' ? asCompared(left, right) : left)
  const other = held(scope, right)
  const equal = operation('=', [one.use, other.use])
  return {
    type: kind === 'AEXPR_NULLIF' ? one.use.type : 'bool',
    *get(evaluation) {
      const first = yield* one.store(evaluation)
      const second = yield* other.store(evaluation)
      const isEqual = (yield* equal.get(evaluation)) === 1
      if (kind === 'AEXPR_NULLIF') return isEqual ? null : first
      return Number(
        (isEqual || (first === null && second === null)) === (kind === 'AEXPR_NOT_DISTINCT'),
      )
    },
  }
}

export const writtenOperation = (scope: Scope, tree: Operation, plan: PlanTerm): Planned => {
  const name = tree.name.at(-1)?.String.sval ?? ''
  const ofRows = byFields(tree, name)
  if (ofRows !== undefined) return plan(ofRows)
  switch (tree.kind) {
    case 'AEXPR_OP':
    case 'AEXPR_LIKE':
    case 'AEXPR_ILIKE':
      return operation(name, [
        ...(tree.lexpr === undefined ? [] : [plan(tree.lexpr)]),
        plan(tree.rexpr),
      ])
    case 'AEXPR_OP_ANY':
    case 'AEXPR_OP_ALL':
      return inArray(scope, name, tree.kind === 'AEXPR_OP_ALL', plan(tree.lexpr), plan(tree.rexpr))
    case 'AEXPR_IN':
      return inList(scope, name, plan(tree.lexpr), tree.rexpr.List.items, plan)
    case 'AEXPR_BETWEEN':
    case 'AEXPR_NOT_BETWEEN': {
      const isNot = tree.kind === 'AEXPR_NOT_BETWEEN'
      const names = isNot ? ['<', '>'] : ['>=', '<=']
      const bounds = tree.rexpr.List.items.map((bound, at) =>
        operation(names[at] as string, [plan(tree.lexpr), plan(bound)]),
      )
      return junction(isNot ? 1 : 0, bounds)
    }
    default:
      return withEquality(scope, tree.kind, plan(tree.lexpr), plan(tree.rexpr))
  }
}
