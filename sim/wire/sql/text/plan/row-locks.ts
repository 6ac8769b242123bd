/** Plans FOR UPDATE and its like, and locks the rows of a match (manual, sql-select, "The Locking Clause"). */

import { STRENGTH } from '../../../../services/sql/postgres.ts'
import type { RowLocking } from '../../../../services/sql/postgres.ts'
import type { Execution } from '../../../../services/sql/waits.ts'
import { raise, unmodelled } from '../errors.ts'
import { lockNewest } from '../storage/heap.ts'
import type { Locking } from '../syntax/tree.ts'
import type { Filter } from './filters.ts'
import { Join, rangesOf } from './joins.ts'
import type { JoinPart } from './joins.ts'
import { noteChangedRow } from './other-plans.ts'
import { rowOf } from './scope.ts'
import type { Evaluation, Range, Scope } from './scope.ts'

export type RangeLock = readonly [Range, RowLocking]

const CLAUSES = {
  LCS_FORKEYSHARE: ['FOR KEY SHARE', STRENGTH.keyShare],
  LCS_FORSHARE: ['FOR SHARE', STRENGTH.share],
  LCS_FORNOKEYUPDATE: ['FOR NO KEY UPDATE', STRENGTH.noKeyUpdate],
  LCS_FORUPDATE: ['FOR UPDATE', STRENGTH.update],
} as const

export const clauseText = ({ strength }: Locking): string => CLAUSES[strength][0]

export const appliesTo = ({ lockedRels }: Locking, name: string | undefined): boolean =>
  lockedRels?.some(({ RangeVar }) => RangeVar.relname === name) ?? true

const checkNames = (scope: Scope, clause: Locking): void => {
  const text = clauseText(clause)
  for (const {
    RangeVar: { relname, schemaname },
  } of clause.lockedRels ?? []) {
    if (schemaname !== undefined) raise('42601', `${text} must specify unqualified relation names`)
    const range =
      scope.ranges.find(({ name }) => name === relname) ??
      raise('42P01', `relation "${relname}" in ${text} clause not found in FROM clause`)
    if (range.table === undefined && !range.isSubquery)
      unmodelled(`${text} OF ${relname}, which is no table,`)
  }
}

/** PostgreSQL accepts the lock if a condition turns the outer join into an inner one (prepjointree.c, reduce_outer_joins). */
const checkNullable = (
  range: Range,
  filters: readonly Filter[],
  nullable: readonly Range[],
  text: string,
): void => {
  if (filters.some(({ requires }) => requires.includes(range))) return
  const mayReduce = ({ needs, requires, term }: Filter): boolean =>
    needs.some((each) => nullable.includes(each)) && (requires.length > 0 || !('NullTest' in term))
  if (filters.some(mayReduce)) unmodelled(`${text} on the nullable side of an outer join`)
  raise('0A000', `${text} cannot be applied to the nullable side of an outer join`)
}

/** If several clauses name a table, the strongest lock and the least patience count. */
const lockingFor = (clauses: readonly Locking[]): RowLocking => {
  const has = (policy: Locking['waitPolicy']): boolean =>
    clauses.some(({ waitPolicy }) => waitPolicy === policy)
  return {
    strength: Math.max(...clauses.map(({ strength }) => CLAUSES[strength][1])),
    ifLocked: has('LockWaitError') ? 'nowait' : has('LockWaitSkip') ? 'skip locked' : 'wait',
    isSelect: true,
  }
}

/** The locks of a SELECT, in the order in which its clauses name the tables. */
export const planRowLocks = (
  scope: Scope,
  clauses: readonly Locking[],
  parts: readonly JoinPart[],
  filters: readonly Filter[],
): readonly RangeLock[] => {
  const nullable = parts.filter((part) => part instanceof Join).flatMap(rangesOf)
  const locks = new Map<Range, RowLocking>()
  for (const clause of clauses) {
    checkNames(scope, clause)
    const named = clause.lockedRels?.flatMap(({ RangeVar }) =>
      scope.ranges.filter(({ name }) => name === RangeVar.relname),
    )
    for (const range of named ?? scope.ranges) {
      if (range.table === undefined && !range.isSubquery) continue
      if (nullable.includes(range)) checkNullable(range, filters, nullable, clauseText(clause))
      // A subquery locks its own rows.
      if (range.isSubquery) continue
      scope.planner.writes ??= `SELECT ${clauseText(clause)}`
      locks.set(range, lockingFor(clauses.filter((each) => appliesTo(each, range.name))))
    }
  }
  return [...locks]
}

/**
 * Locks the current rows. If another transaction has changed one, its newest version becomes the current row, and the conditions are
 * checked again.
 */
export function* lockMatch(
  evaluation: Evaluation,
  locks: readonly RangeLock[],
  join: Join,
): Execution<'same' | 'changed' | 'left out'> {
  let isChanged = false
  for (const [{ slot, table }, locking] of locks) {
    const stored = evaluation.rows[slot]?.stored
    if (table === undefined || stored === undefined) continue
    const version = yield* lockNewest(evaluation.running, table, stored, locking)
    if (version === undefined) return 'left out'
    if (version === stored.version) continue
    noteChangedRow(evaluation, join, slot, [stored.version, version])
    evaluation.rows[slot] = rowOf({ key: stored.key, version })
    isChanged = true
  }
  if (!isChanged) return 'same'
  return (yield* join.stillMatches(evaluation)) ? 'changed' : 'left out'
}
