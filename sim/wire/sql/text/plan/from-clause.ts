/** Plans FROM with its joins (src/backend/parser/parse_clause.c). */

import { raise, unmodelled } from '../errors.ts'
import { wordsOf } from '../syntax/nodes.ts'
import type { From, JoinTree, Locking, Term } from '../syntax/tree.ts'
import { planFilters } from './filters.ts'
import type { Filter } from './filters.ts'
import { Join, rangesOf } from './joins.ts'
import type { JoinPart, RowSource } from './joins.ts'
import { withLocks } from './locked-subqueries.ts'
import { columnsOf } from './scope.ts'
import type { ColumnUse, Scope } from './scope.ts'
import { functionSource, namedSource, querySource } from './sources.ts'
import { termFor } from './terms.ts'

/** Some entries of FROM. An inner join is the same as two entries with a condition. */
export interface PlannedFrom {
  readonly parts: readonly JoinPart[]
  readonly filters: readonly Filter[]
  /** What a star stands for. */
  readonly columns: readonly ColumnUse[]
}

/** The locking clauses that apply to the entry with this name. */
type LocksOf = (name: string | undefined) => readonly Locking[]

const together = (entries: readonly PlannedFrom[]): PlannedFrom => ({
  parts: entries.flatMap(({ parts }) => parts),
  filters: entries.flatMap(({ filters }) => filters),
  columns: entries.flatMap(({ columns }) => columns),
})

const alone = (source: RowSource): PlannedFrom => ({
  parts: [source],
  filters: [],
  columns: columnsOf(source.range),
})

const usingColumn = ({ columns }: PlannedFrom, name: string, side: string): ColumnUse => {
  const [column, another] = columns.filter((each) => each.name === name)
  if (another !== undefined)
    raise('42702', `common column name "${name}" appears more than once in ${side} table`)
  if (column !== undefined) return column
  if (columns.some(({ range }) => range.isPartial))
    unmodelled(`the column ${name} of a view of the system`)
  return raise(
    '42703',
    `column "${name}" specified in USING clause does not exist in ${side} table`,
  )
}

const planJoin = (scope: Scope, tree: JoinTree, locksOf: LocksOf): PlannedFrom => {
  const [left, right] = [planEntry(scope, tree.larg, locksOf), planEntry(scope, tree.rarg, locksOf)]
  const both = together([left, right])
  const isRight = tree.jointype === 'JOIN_RIGHT'
  if (isRight && new Join(right.parts, []).needs.length > 0) unmodelled('RIGHT JOIN with LATERAL')
  const conditions: Term[] = tree.quals === undefined ? [] : [tree.quals]
  const merged = (tree.usingClause ?? []).map(({ String: { sval: name } }) => {
    const [one, other] = [usingColumn(left, name, 'left'), usingColumn(right, name, 'right')]
    if (one.type !== other.type) unmodelled(`USING (${name}) with columns of two types`)
    const [lexpr, rexpr] = [termFor(one), termFor(other)]
    conditions.push({ A_Expr: { kind: 'AEXPR_OP', name: wordsOf('='), lexpr, rexpr } })
    scope.qualifiedOnly.push(isRight ? one : other)
    return isRight ? other : one
  })
  const on = scope.seeingOnly(both.parts.flatMap(rangesOf), () =>
    conditions.flatMap((condition) => planFilters(scope, condition, 'JOIN/ON')),
  )
  const others = both.columns.filter(({ name }) => !merged.some((each) => each.name === name))
  const columns = [...merged, ...others]
  if (tree.jointype === 'JOIN_INNER') return { ...both, filters: [...both.filters, ...on], columns }
  const [kept, nullable] = isRight ? [right, left] : [left, right]
  const outer = new Join(nullable.parts, [...nullable.filters, ...on])
  return { parts: [...kept.parts, outer], filters: kept.filters, columns }
}

const planEntry = (scope: Scope, from: From, locksOf: LocksOf): PlannedFrom => {
  if ('JoinExpr' in from) return planJoin(scope, from.JoinExpr, locksOf)
  if ('RangeFunction' in from) return alone(functionSource(scope, from.RangeFunction))
  if ('RangeVar' in from) {
    const { alias, relname } = from.RangeVar
    return alone(namedSource(scope, from.RangeVar, locksOf(alias?.aliasname ?? relname).length > 0))
  }
  const source = from.RangeSubselect
  return alone(querySource(scope, withLocks(source, locksOf(source.alias?.aliasname))))
}

export const planFrom = (
  scope: Scope,
  from: readonly From[] = [],
  locksOf: LocksOf = () => [],
): PlannedFrom => together(from.map((each) => planEntry(scope, each, locksOf)))
