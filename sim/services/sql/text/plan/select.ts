/** Plans a SELECT: its rows are filtered, aggregated or sorted, locked, and limited, in this order. */

import type { RowLocking } from '../../postgres.ts'
import type { Value } from '../../values.ts'
import type { Execution } from '../../waits.ts'
import { raise } from '../errors.ts'
import type { Locking, Select, SortBy, Term } from '../syntax/tree.ts'
import { orderOf } from '../values/types.ts'
import type { Datum, Type } from '../values/types.ts'
import { argumentOf, constant, typed } from './coerce.ts'
import { planIn, planTerm, planWhere } from './expressions.ts'
import { planOutputs } from './outputs.ts'
import type { PlannedOutput } from './outputs.ts'
import { columnsFrom, valuesOf } from './scope.ts'
import type { Aggregate, Evaluation, Planned, QueryPlan, Row, Scope } from './scope.ts'
import { lockCurrent, Matches, planSources } from './sources.ts'

interface SortKey {
  readonly value: Planned
  compare(left: Datum, right: Datum): number
}

/** ORDER BY may name or number a column of the result. */
const sortedBy = (scope: Scope, node: Term, outputs: readonly PlannedOutput[]): Planned => {
  if ('A_Const' in node) {
    const position =
      (node.A_Const.ival ?? raise('42601', 'non-integer constant in ORDER BY')).ival ?? 0
    return (
      outputs[position - 1]?.value ??
      raise('42P10', `ORDER BY position ${position} is not in select list`)
    )
  }
  const [field, second] = 'ColumnRef' in node ? node.ColumnRef.fields : []
  const name = field !== undefined && second === undefined && 'String' in field && field.String.sval
  return outputs.find((output) => output.name === name)?.value ?? planTerm(scope, node)
}

const sortKey = (
  scope: Scope,
  { node, sortby_dir, sortby_nulls }: SortBy,
  outputs: readonly PlannedOutput[],
): SortKey => {
  const value = typed(sortedBy(scope, node, outputs))
  const order = orderOf(value.type)
  const sign = sortby_dir === 'SORTBY_DESC' ? -1 : 1
  const ofNull = { SORTBY_NULLS_DEFAULT: sign, SORTBY_NULLS_FIRST: -1, SORTBY_NULLS_LAST: 1 }[
    sortby_nulls
  ]
  return {
    value,
    compare: (left, right) =>
      left === null || right === null
        ? (Number(left === null) - Number(right === null)) * ofNull
        : order(left, right) * sign,
  }
}

/** The current rows of all ranges for each match, in order. */
function* sorted(
  evaluation: Evaluation,
  matches: Matches,
  keys: readonly SortKey[],
): Execution<(readonly Row[])[]> {
  const expressions = keys.map(({ value }) => value)
  const found: { rows: readonly Row[]; values: readonly Datum[] }[] = []
  while (yield* matches.next())
    found.push({ rows: [...evaluation.rows], values: yield* valuesOf(evaluation, expressions) })
  found.sort((left, right) =>
    keys.reduce(
      (order, key, at) => order || key.compare(left.values[at] ?? null, right.values[at] ?? null),
      0,
    ),
  )
  return found.map(({ rows }) => rows)
}

function* aggregated(
  evaluation: Evaluation,
  matches: Matches,
  list: readonly Aggregate[],
): Execution<Row> {
  const expressions = list.map(({ argument }) => argument)
  const found: Datum[][] = []
  while (yield* matches.next()) found.push(yield* valuesOf(evaluation, expressions))
  const values = list.map((each, at) => each.over(found.flatMap((row) => row[at] ?? [])))
  return {
    columns: columnsFrom(
      list.map((_, at) => ({ name: String(at) })),
      values,
    ),
  }
}

const CLAUSES = {
  LCS_FORUPDATE: 'FOR UPDATE',
  LCS_FORNOKEYUPDATE: 'FOR NO KEY UPDATE',
  LCS_FORSHARE: 'FOR SHARE',
}
const IF_LOCKED = {
  LockWaitBlock: 'wait',
  LockWaitSkip: 'skip locked',
  LockWaitError: 'nowait',
} as const

/** FOR NO KEY UPDATE differs from FOR UPDATE only for foreign keys, which are not modelled. */
const lockingOf = ({ strength, waitPolicy }: Locking): RowLocking => ({
  ifLocked: IF_LOCKED[waitPolicy],
  exclusive: strength !== 'LCS_FORSHARE',
  isSelect: true,
})

const rowCount = (scope: Scope, clause: string, term: Term | undefined): Planned =>
  term === undefined
    ? constant('int8', null)
    : argumentOf(clause, planIn(scope, clause, term), 'int8')

const counted = (value: Value | null, code: string, clause: string): number | undefined => {
  if (value === null) return undefined
  return Number(value) < 0 ? raise(code, `${clause} must not be negative`) : Number(value)
}

export const planSelect = (scope: Scope, tree: Select, types: readonly Type[] = []): QueryPlan => {
  const clause = tree.lockingClause?.[0].LockingClause
  const locking = clause && lockingOf(clause)
  const sources = planSources(scope, tree.fromClause, tree.whereClause, clause !== undefined)
  const aggregates = (scope.aggregates = { slot: scope.planner.slots++, list: [] as Aggregate[] })
  const listed = planOutputs(scope, tree.targetList ?? [])
  const where = planWhere(scope, tree.whereClause)
  const keys = (tree.sortClause ?? []).map((each) => sortKey(scope, each.SortBy, listed))
  const bounds = [
    rowCount(scope, 'OFFSET', tree.limitOffset),
    rowCount(scope, 'LIMIT', tree.limitCount),
  ]
  const outputs = listed.map(({ value }, at) => typed(value, types[at]))
  const isAggregate = aggregates.list.length > 0
  if (isAggregate && clause)
    raise('0A000', `${CLAUSES[clause.strength]} is not allowed with aggregate functions`)
  const [loose] = scope.usedColumns
  if (isAggregate && loose !== undefined) {
    raise(
      '42803',
      `column "${loose}" must appear in the GROUP BY clause or be used in an aggregate function`,
    )
  }
  if (clause && sources.some(({ range }) => range.table))
    scope.planner.writes ??= `SELECT ${CLAUSES[clause.strength]}`

  function* isLocked(evaluation: Evaluation, how: RowLocking): Execution<boolean> {
    for (const { range } of sources)
      if (!(yield* lockCurrent(evaluation, range, where, how))) return false
    return true
  }

  return {
    columns: listed.map(({ name }, at) => ({ name, type: (outputs[at] as Planned).type })),
    *run(evaluation, most) {
      const [offset = null, limit = null] = yield* valuesOf(evaluation, bounds)
      let skipped = counted(offset, '2201X', 'OFFSET') ?? 0
      const wanted = Math.min(most, counted(limit, '2201W', 'LIMIT') ?? Infinity)
      const rows: Datum[][] = []
      if (wanted === 0) return { rows, count: 0 }
      const matches = new Matches(evaluation, sources, where)
      let prepared: (readonly Row[])[] | undefined
      if (isAggregate) {
        evaluation.rows[aggregates.slot] = yield* aggregated(evaluation, matches, aggregates.list)
        prepared = [[...evaluation.rows]]
      } else if (keys.length > 0) prepared = (yield* sorted(evaluation, matches, keys)).reverse()
      while (
        rows.length < wanted &&
        (prepared === undefined ? yield* matches.next() : prepared.length > 0)
      ) {
        Object.assign(evaluation.rows, prepared?.pop())
        if (locking !== undefined && !(yield* isLocked(evaluation, locking))) continue
        const values = yield* valuesOf(evaluation, outputs)
        if (skipped-- <= 0) rows.push(values)
      }
      return { rows, count: rows.length }
    },
  }
}
