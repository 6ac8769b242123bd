/** GROUP BY and HAVING. The first match of a group stands for it, because only columns that are equal in all of them can be used. */

import type { Execution } from '../../../../services/sql/waits.ts'
import { raise } from '../errors.ts'
import type { Term } from '../syntax/tree.ts'
import type { Datum } from '../values/types.ts'
import { isAggregate } from './aggregates.ts'
import type { Join, Visit } from './joins.ts'
import { keyColumnsOf, rowIdentity } from './ordering.ts'
import { columnsFrom, valuesOf } from './scope.ts'
import type { Aggregates, ColumnUse, Evaluation, Planned, Row, Scope } from './scope.ts'
import { columnIn, partsOf, signatureOf, termFor } from './terms.ts'
import { rangeIn, simplified, useOf } from './whole-rows.ts'

/** Fails if one of the terms uses a column that can differ within a group (parse_agg.c). */
export const checkGrouped = (scope: Scope, keys: readonly Term[], terms: readonly Term[]): void => {
  const signatures = keys.map((key) => signatureOf(scope, key))
  const isKey = (term: Term): boolean => signatures.includes(signatureOf(scope, term))
  const differs = (column: ColumnUse): boolean => {
    const primary = column.range.table?.uniques.find(
      ({ constraint }) => constraint === 'PRIMARY KEY',
    )
    const isDependent = primary?.columns.every((name) => isKey(termFor({ ...column, name })))
    return isDependent !== true && !isKey(termFor(column))
  }
  const check = (written: Term): void => {
    const term = simplified(scope, written)
    if (isKey(term) || ('FuncCall' in term && isAggregate(term.FuncCall))) return
    const whole = scope.ranges.find((range) => range === rangeIn(scope, term))
    const own = whole === undefined ? columnIn(scope, term) : useOf(whole)
    if (own !== undefined && differs(own))
      raise(
        '42803',
        `column "${own.range.name}.${own.name}" must appear in the GROUP BY clause or be used in an aggregate function`,
      )
    const inner =
      'SubLink' in term && scope.planner.subqueries.get(term.SubLink)?.uses.find(differs)
    if (inner)
      raise(
        '42803',
        `subquery uses ungrouped column "${inner.range.name}.${inner.name}" from outer query`,
      )
    partsOf(term).forEach(check)
  }
  terms.forEach(check)
}

interface Group {
  readonly rows: readonly Row[]
  /** For each aggregate, the values of its inputs in each match. */
  readonly inputs: readonly Datum[][][]
}

/** Visits the groups of a join in place of its matches. Without keys there is one group, even of no rows. */
export const grouped = (
  join: Join,
  keys: readonly Planned[],
  { slot, list }: Aggregates,
  having: Planned | undefined,
): Pick<Join, 'each'> => {
  const identity = rowIdentity(keyColumnsOf(keys))
  const columns = list.map((_, at) => ({ name: String(at) }))

  function* groupsOf(evaluation: Evaluation): Execution<Iterable<Group>> {
    const groups = new Map<string, Group>()
    const newGroup = (): Group => ({ rows: [...evaluation.rows], inputs: list.map(() => []) })
    yield* join.each(evaluation, function* () {
      const key = identity(yield* valuesOf(evaluation, keys))
      const group = groups.get(key) ?? newGroup()
      groups.set(key, group)
      for (const [at, { filter, inputs }] of list.entries()) {
        if (filter === undefined || (yield* filter.get(evaluation)) === 1)
          group.inputs[at]?.push(yield* valuesOf(evaluation, inputs))
      }
      return true
    })
    return groups.size + keys.length === 0 ? [newGroup()] : groups.values()
  }

  return {
    *each(evaluation: Evaluation, visit: Visit) {
      for (const { rows, inputs } of yield* groupsOf(evaluation)) {
        const values = list.map((aggregate, at) => aggregate.over(inputs[at] ?? [], evaluation))
        Object.assign(evaluation.rows, rows, { [slot]: { columns: columnsFrom(columns, values) } })
        if (having !== undefined && (yield* having.get(evaluation)) !== 1) continue
        if (!(yield* visit())) return false
      }
      return true
    },
  }
}
