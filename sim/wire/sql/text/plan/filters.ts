/** Plans the conditions of WHERE and ON, each part of an AND by itself, and decides in which order they are evaluated. */

import type { Execution } from '../../../../services/sql/waits.ts'
import type { Term } from '../syntax/tree.ts'
import { argumentOf } from './coerce.ts'
import { planIn, planTerm } from './expressions.ts'
import { demandsIn } from './lookups.ts'
import type { Demand } from './lookups.ts'
import type { ColumnUse, Evaluation, Planned, QueryPlan, Range, Scope } from './scope.ts'
import { calledName, columnIn, conjunctsOf, hasPart, isVolatile, partsOf } from './terms.ts'

/** A subquery that is joined with the rows of its level. */
export interface JoinPartner {
  readonly query: QueryPlan
  /** The columns of that level by which it is searched. */
  readonly uses: readonly ColumnUse[]
}

export interface Filter {
  readonly term: Term
  readonly test: Planned
  /** The ranges of its level whose rows it reads. */
  readonly needs: readonly Range[]
  /** Those of them for which it is certainly not true if an outer join has found no row. */
  readonly requires: readonly Range[]
  readonly demands: readonly Demand[]
  /** Whether PostgreSQL would move it into a subquery in FROM, if it reads only that. */
  readonly isMovable: boolean
  /** The subquery of IN, EXISTS or NOT EXISTS, which PostgreSQL turns into a join. */
  readonly partner: JoinPartner | undefined
  /** Filters with a lower one are evaluated first. */
  readonly rank: number
}

const SUBQUERY_COST = 1_000

const varies = (term: Term): boolean =>
  hasPart(term, (part) => 'ColumnRef' in part || 'FuncCall' in part || 'SubLink' in part)

const ownCost = (scope: Scope, term: Term): number => {
  if ('SubLink' in term)
    return SUBQUERY_COST * Number(scope.planner.subqueries.get(term.SubLink)?.isCorrelated)
  if ('A_Expr' in term)
    return term.A_Expr.kind === 'AEXPR_IN' ? term.A_Expr.rexpr.List.items.length / 2 : 1
  if (!('FuncCall' in term)) return Number('TypeCast' in term)
  // The conversion of a key to `bigint` is a call, too.
  const [key, second] = calledName(term.FuncCall).includes('advisory')
    ? ((term.FuncCall.args ?? []) as Term[])
    : []
  return key && !second && varies(key) && planTerm(scope, key).type !== 'int8' ? 2 : 1
}

/** The number of calls of operators and functions for each row (costsize.c, cost_qual_eval). */
const costOf = (scope: Scope, term: Term): number =>
  varies(term)
    ? partsOf(term).reduce((sum, part) => sum + costOf(scope, part), ownCost(scope, term))
    : 0

/**
 * The order decides how many advisory locks a condition takes. PostgreSQL evaluates the cheapest first, and among equal ones the
 * equalities last, because it derives them anew (createplan.c, order_qual_clauses).
 */
const rankOf = (scope: Scope, term: Term): number => {
  const operation = 'A_Expr' in term ? term.A_Expr : undefined
  const isEquality = operation?.kind === 'AEXPR_OP' && operation.name[0]?.String.sval === '='
  return costOf(scope, term) + (isEquality && !isVolatile(term) ? 0.25 : 0)
}

/** The operands that must not be NULL for a condition to be true. */
const strictOperands = (term: Term): readonly Term[] => {
  if ('NullTest' in term) return term.NullTest.nulltesttype === 'IS_NULL' ? [] : [term.NullTest.arg]
  if (!('A_Expr' in term)) return [term]
  const { kind, lexpr, rexpr } = term.A_Expr
  if (lexpr === undefined || /DISTINCT|ALL/.test(kind)) return []
  return kind === 'AEXPR_OP' ? [lexpr, rexpr] : [lexpr]
}

const joinedQueryOf = ({ planner }: Scope, term: Term): QueryPlan | undefined => {
  const isNegated = 'BoolExpr' in term && term.BoolExpr.boolop === 'NOT_EXPR'
  const inner = isNegated ? (term.BoolExpr.args[0] as Term) : term
  if (!('SubLink' in inner)) return undefined
  const { subLinkType } = inner.SubLink
  const isJoined = subLinkType === 'EXISTS_SUBLINK' || (subLinkType === 'ANY_SUBLINK' && !isNegated)
  return isJoined ? planner.subqueries.get(inner.SubLink)?.query : undefined
}

export const planFilters = (
  scope: Scope,
  condition: Term | undefined,
  clause: 'WHERE' | 'JOIN/ON' = 'WHERE',
): readonly Filter[] =>
  conjunctsOf(condition).map((term) => {
    const place = clause === 'WHERE' ? clause : 'JOIN conditions'
    const [outerUses, used] = [scope.outerUses, scope.uses.length]
    const [planned, needs] = scope.withRangesUsed(() => planIn(scope, place, term))
    const [query, uses] = [joinedQueryOf(scope, term), scope.uses.slice(used)]
    return {
      term,
      test: argumentOf(term === condition ? clause : 'AND', planned, 'bool'),
      needs,
      requires: strictOperands(term).flatMap((each) => columnIn(scope, each)?.range ?? []),
      demands: demandsIn(scope, term),
      isMovable:
        scope.outerUses === outerUses &&
        !isVolatile(term) &&
        !hasPart(term, (part) => 'SubLink' in part),
      partner: query && uses.length > 0 ? { query, uses } : undefined,
      rank: rankOf(scope, term),
    }
  })

/** Whether the current rows pass. Unlike AND, it also stops at a NULL. */
export function* passes(evaluation: Evaluation, filters: readonly Filter[]): Execution<boolean> {
  for (const { test } of filters) if ((yield* test.get(evaluation)) !== 1) return false
  return true
}
