/** Plans UPDATE and DELETE, which lock and change the matching rows one by one. */

import { STRENGTH } from '../../../../services/sql/postgres.ts'
import type { RowLocking } from '../../../../services/sql/postgres.ts'
import type { Execution } from '../../../../services/sql/waits.ts'
import type { StoredRow } from '../storage/heap.ts'
import type { Delete, From, Update } from '../syntax/tree.ts'
import type { Datum } from '../values/types.ts'
import { planFilters } from './filters.ts'
import { planFrom } from './from-clause.ts'
import { Join } from './joins.ts'
import { noteJoinedLocks } from './other-plans.ts'
import { lockMatch } from './row-locks.ts'
import type { Evaluation, QueryPlan, Scope } from './scope.ts'
import { tableSource } from './sources.ts'
import { Target } from './target.ts'

/** A change that keeps the keys of a row does not wait for those who only refer to it. */
export const lockingForChange = (changesKey: boolean): RowLocking => ({
  ifLocked: 'wait',
  strength: changesKey ? STRENGTH.update : STRENGTH.noKeyUpdate,
  isSelect: false,
})

/** Changes the current row; false if it is left out. */
type ChangeRow = (evaluation: Evaluation) => Execution<boolean>

const planChange = (
  scope: Scope,
  tree: Update | Delete,
  [command, others]: readonly [string, readonly From[] | undefined],
  planRow: (target: Target, join: Join) => ChangeRow,
): QueryPlan => {
  const target = new Target(scope, tree, command)
  const from = planFrom(scope, others)
  const join = new Join(
    [tableSource(target.range), ...from.parts],
    [...from.filters, ...planFilters(scope, tree.whereClause)],
  )
  const columns = target.planReturning(tree, from.columns)
  const change = planRow(target, join)
  return {
    columns,
    *run(evaluation) {
      const rows: Datum[][] = []
      yield* join.each(evaluation, function* () {
        if (yield* change(evaluation)) rows.push(yield* target.returned(evaluation))
        return true
      })
      noteJoinedLocks(evaluation, join, rows.length)
      return { rows }
    },
  }
}

const currentOf = ({ rows }: Evaluation, { range }: Target): StoredRow =>
  rows[range.slot]?.stored as StoredRow

export const planUpdate = (scope: Scope, tree: Update): QueryPlan =>
  planChange(scope, tree, ['UPDATE', tree.fromClause], (target, join) => {
    const newValues = target.assignments(tree.targetList)
    const newRow = target.planNewRow('update', tree.targetList)
    const lock = (evaluation: Evaluation, changesKey: boolean) =>
      lockMatch(evaluation, [[target.range, lockingForChange(changesKey)]], join)
    // Even a trigger that does not fire makes it lock each row first (trigger.c, GetTupleForTrigger).
    const locksFirst = (target.table.triggers ?? []).some(
      ({ isBefore, isForRows, events }) => isBefore && isForRows && events.includes('update'),
    )
    const setsKey = target.setsKey(tree.targetList)
    return function* (evaluation) {
      for (;;) {
        const row = currentOf(evaluation, target)
        const wasLocked = locksFirst || target.isLocked(evaluation, row, 'own')
        // The values are computed before the wait for the lock, and again only if the row has changed: a time in them may be old.
        const proposed = yield* newValues(evaluation)
        const first = locksFirst ? yield* lock(evaluation, setsKey) : 'same'
        if (first === 'left out') return false
        if (first === 'changed') continue
        const columns = yield* newRow(evaluation, row.version.columns, proposed)
        if (columns === undefined) return false
        const outcome = yield* lock(
          evaluation,
          target.keyColumns.some((name) => columns[name] !== row.version.columns[name]),
        )
        if (outcome === 'left out') return false
        if (outcome === 'changed') continue
        const isShared = target.isLocked(evaluation, row, 'other')
        yield* target.write(evaluation, row.key, row, columns, { wasLocked: wasLocked || isShared })
        return true
      }
    }
  })

export const planDelete = (scope: Scope, tree: Delete): QueryPlan =>
  planChange(scope, tree, ['DELETE', tree.usingClause], (target, join) => {
    const remove = target.planDeletion()
    const locks = [[target.range, lockingForChange(true)]] as const
    return function* (evaluation) {
      if ((yield* lockMatch(evaluation, locks, join)) === 'left out') return false
      return yield* remove(evaluation, currentOf(evaluation, target))
    }
  })
