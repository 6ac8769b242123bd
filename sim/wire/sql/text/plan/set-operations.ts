/** Plans the queries that have no FROM of their own: VALUES, UNION, INTERSECT and EXCEPT (manual, queries-union). */

import type { Execution } from '../../../../services/sql/waits.ts'
import { raise, unmodelled } from '../errors.ts'
import type { Select } from '../syntax/tree.ts'
import { commonType } from '../values/casts.ts'
import type { Datum, Type } from '../values/types.ts'
import { converted, labelOf, unified } from './coerce.ts'
import { columnOf, planIn } from './expressions.ts'
import { planLimits } from './limits.ts'
import { distinctBy, keyColumnsOf, rowIdentity, rowOrder } from './ordering.ts'
import { outputAt } from './outputs.ts'
import { clauseText } from './row-locks.ts'
import { columnsFrom, Scope, valuesOf } from './scope.ts'
import type { Evaluation, Planned, QueryPlan, ResultColumn } from './scope.ts'

/** Makes expressions of the columns of a query. `select` makes one of its rows the current one for them. */
export const expressionsFor = ({ planner }: Scope, query: QueryPlan) => {
  const columns = (query.columns ?? []).map(({ type }, at) => ({ name: String(at), type }))
  const range = new Scope(planner).addRange({ name: '', columns })
  return {
    values: columns.map(({ name, type }) => columnOf(range, name, type)),
    select({ rows }: Evaluation, row: readonly Datum[]): void {
      rows[range.slot] = { columns: columnsFrom(columns, row) }
    },
  }
}

/** The rows of VALUES, which must have the same length. */
export const rowsOfValues = (lists: NonNullable<Select['valuesLists']>) =>
  lists.map(({ List: { items } }) =>
    items.length === lists[0]?.List.items.length
      ? items
      : raise('42601', 'VALUES lists must all be the same length'),
  )

const planValues = (scope: Scope, lists: NonNullable<Select['valuesLists']>): QueryPlan => {
  const written = rowsOfValues(lists).map((row) => row.map((term) => planIn(scope, 'VALUES', term)))
  const columns = (written[0] ?? []).map((_, at) =>
    unified(
      'VALUES',
      written.map((row) => row[at] as Planned),
    ),
  )
  const planned = written.map((_, at) => columns.map(([, values]) => values[at] as Planned))
  return {
    columns: columns.map(([type], at) => ({ name: `column${at + 1}`, type })),
    *run(evaluation, most) {
      const rows: Datum[][] = []
      for (const row of planned.slice(0, most)) rows.push(yield* valuesOf(evaluation, row))
      return { rows }
    },
  }
}

const readAs = (scope: Scope, query: QueryPlan, columns: readonly ResultColumn[]) => {
  const own = expressionsFor(scope, query)
  const values = columns.map(
    ({ type }, at) =>
      converted(own.values[at] as Planned, type, 'implicit') ??
      unmodelled(`a set operation that converts to ${labelOf({ type })}`),
  )
  return function* (evaluation: Evaluation, most = Infinity): Execution<Datum[][]> {
    const rows: Datum[][] = []
    for (const row of (yield* query.run(evaluation, most)).rows) {
      own.select(evaluation, row)
      rows.push(yield* valuesOf(evaluation, values))
    }
    return rows
  }
}

const planSetOperation = (scope: Scope, { op, all, larg, rarg }: Select): QueryPlan => {
  const name = op.replace('SETOP_', '')
  const first = scope.planner.query({ SelectStmt: larg as Select }, scope)
  const second = scope.planner.query(
    { SelectStmt: rarg as Select },
    scope,
    first.columns?.map(({ type }) => type),
  )
  if (first.columns?.length !== second.columns?.length)
    raise('42601', `each ${name} query must have the same number of columns`)
  const columns = (first.columns ?? []).map((column, at) => {
    const type = commonType([column.type, second.columns?.[at]?.type as Type])
    if (typeof type === 'string') return { ...column, type }
    // PostgreSQL accepts this if the first is a literal without a type.
    return unmodelled(
      `${name} of the types ${type.map((each) => labelOf({ type: each })).join(' and ')}`,
    )
  })
  const [left, right] = [readAs(scope, first, columns), readAs(scope, second, columns)]
  if (all) {
    if (name !== 'UNION') unmodelled(`${name} ALL`)
    return {
      columns,
      *run(evaluation, most) {
        const rows = yield* left(evaluation, most)
        return { rows: [...rows, ...(yield* right(evaluation, most - rows.length))] }
      },
    }
  }
  const identity = rowIdentity(keyColumnsOf(columns))
  return {
    columns,
    *run(evaluation) {
      const [rows, others] = [yield* left(evaluation), yield* right(evaluation)]
      if (name === 'UNION') return { rows: distinctBy([...rows, ...others], identity) }
      const known = new Set(others.map(identity))
      const kept = rows.filter((row) => known.has(identity(row)) === (name === 'INTERSECT'))
      return { rows: distinctBy(kept, identity) }
    },
  }
}

export const planCombined = (scope: Scope, tree: Select): QueryPlan => {
  const { valuesLists, larg, rarg } = tree
  const [locking] = tree.lockingClause ?? larg?.lockingClause ?? rarg?.lockingClause ?? []
  if (locking !== undefined) {
    const refusal = valuesLists
      ? 'cannot be applied to VALUES'
      : 'is not allowed with UNION/INTERSECT/EXCEPT'
    raise('0A000', `${clauseText(locking.LockingClause)} ${refusal}`)
  }
  const query = valuesLists ? planValues(scope, valuesLists) : planSetOperation(scope, tree)
  const { columns = [] } = query
  const keys = (tree.sortClause ?? []).map(({ SortBy: order }) => {
    const at =
      outputAt(scope, 'ORDER BY', order.node, columns) ??
      unmodelled('ORDER BY an expression after VALUES or UNION')
    return { at, type: (columns[at] as ResultColumn).type, order }
  })
  const [order, limits] = [rowOrder(keys), planLimits(scope, tree)]
  return {
    columns,
    *run(evaluation, most) {
      const [start, end] = yield* limits(evaluation, most)
      if (start === end) return { rows: [] }
      const { rows } = yield* query.run(evaluation, keys.length === 0 ? end : Infinity)
      return { rows: rows.toSorted(order).slice(start, end) }
    },
  }
}
