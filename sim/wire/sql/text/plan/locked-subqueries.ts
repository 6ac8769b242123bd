/** A locking clause also locks the tables of the subqueries in FROM to which it applies (analyze.c, transformLockingClause). */

import { unmodelled } from '../errors.ts'
import type { Locking, QuerySource, Select } from '../syntax/tree.ts'

/**
 * Whether PostgreSQL certainly executes it by itself, and locks its rows there. It merges a simpler one with the query around it, and then
 * locks only the rows that the joins and conditions of both leave (prepjointree.c, is_simple_subquery).
 */
const staysApart = (select: Select): boolean =>
  [
    select.limitCount,
    select.limitOffset,
    select.sortClause,
    select.lockingClause,
    select.withClause,
    select.distinctClause,
    select.groupClause,
    select.larg,
  ].some((clause) => clause !== undefined)

/** The subquery with these clauses as its own. */
export const withLocks = (source: QuerySource, clauses: readonly Locking[]): QuerySource => {
  if (clauses.length === 0) return source
  const select = source.subquery.SelectStmt
  if (select.valuesLists !== undefined || !staysApart(select))
    unmodelled('a locking clause for a subquery in FROM without LIMIT or ORDER BY')
  const lockingClause = [
    ...(select.lockingClause ?? []),
    ...clauses.map(({ strength, waitPolicy }) => ({ LockingClause: { strength, waitPolicy } })),
  ]
  return { ...source, subquery: { SelectStmt: { ...select, lockingClause } } }
}
