/** Plans a SELECT within an expression. */

import { raise } from '../errors.ts'
import type { Subquery, Term } from '../syntax/tree.ts'
import { packed } from '../values/arrays.ts'
import { arrayOf } from '../values/types.ts'
import { constant } from './coerce.ts'
import { quantified } from './conditions.ts'
import { once, Scope } from './scope.ts'
import type { Evaluation, Planned, PlannedSubquery } from './scope.ts'

/** An expression may be planned twice, as a condition and as the key of a lookup. Both must share one execution. */
const planOnce = (scope: Scope, tree: Subquery): PlannedSubquery => {
  const { planner, uses } = scope
  const known = planner.subqueries.get(tree)
  if (known?.isCorrelated === false) return known
  const [border, before] = [new Scope(planner, scope), uses.length]
  const whole = planner.query(tree.subselect, border)
  const query = tree.subLinkType === 'EXISTS_SUBLINK' ? (whole.forExists ?? whole) : whole
  const planned = { query, uses: uses.slice(before), isCorrelated: border.outerUses > 0 }
  planner.subqueries.set(tree, planned)
  return planned
}

/** A subquery that uses no column around it is executed once, also if its statement checks a changed row again. */
export const planSubquery = (
  scope: Scope,
  tree: Subquery,
  plan: (term: Term) => Planned,
): Planned => {
  const { query, isCorrelated } = planOnce(scope, tree)
  const rowsOf = (evaluation: Evaluation, most: number) =>
    isCorrelated ? query.run(evaluation, most) : once(evaluation, query, most)
  if (tree.subLinkType === 'EXISTS_SUBLINK') {
    return {
      type: 'bool',
      *get(evaluation) {
        return (yield* rowsOf(evaluation, 1)).rows.length
      },
    }
  }
  const { columns = [] } = query
  if ('testexpr' in tree) {
    const { testexpr, operName, subLinkType } = tree
    const tested = ('RowExpr' in testexpr ? testexpr.RowExpr.args : [testexpr]).map(plan)
    if (columns.length !== tested.length)
      raise('42601', `subquery has too ${columns.length < tested.length ? 'few' : 'many'} columns`)
    return quantified(
      scope,
      { name: operName?.[0]?.String.sval ?? '=', isAll: subLinkType === 'ALL_SUBLINK' },
      columns.map(({ type }, at) => [tested[at] as Planned, constant(type, null)]),
      function* (evaluation) {
        return (yield* rowsOf(evaluation, Infinity)).rows
      },
    )
  }
  const [column, another] = columns
  if (column === undefined || another !== undefined)
    return raise('42601', 'subquery must return only one column')
  if (tree.subLinkType === 'ARRAY_SUBLINK') {
    return {
      type: arrayOf(column.type),
      *get(evaluation) {
        return packed((yield* rowsOf(evaluation, Infinity)).rows.flat())
      },
    }
  }
  return {
    type: column.type,
    *get(evaluation) {
      const { rows } = yield* rowsOf(evaluation, 2)
      if (rows.length > 1)
        raise('21000', 'more than one row returned by a subquery used as an expression')
      return rows[0]?.[0] ?? null
    },
  }
}
