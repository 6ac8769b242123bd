/** Plans UPDATE and DELETE, which lock and change the matching rows one by one. */

import { tableOf } from '../../memory.ts'
import type { RowLocking } from '../../postgres.ts'
import type { Execution } from '../../waits.ts'
import { deleteRow } from '../storage/heap.ts'
import type { StoredRow } from '../storage/heap.ts'
import { noteWrite } from '../storage/serializable.ts'
import type { Delete, From, Update } from '../syntax/tree.ts'
import type { Datum } from '../values/types.ts'
import { planWhere } from './expressions.ts'
import type { Evaluation, Planned, QueryPlan, Scope } from './scope.ts'
import { lockCurrent, Matches, planSources, scanOf } from './sources.ts'
import { Target } from './target.ts'

export const FOR_CHANGE: RowLocking = { ifLocked: 'wait', exclusive: true, isSelect: false }

/** Changes the current row; false if it is left out. */
type ChangeRow = (evaluation: Evaluation) => Execution<boolean>

const planChange = (
  scope: Scope,
  tree: Update | Delete,
  [command, from]: readonly [string, readonly From[] | undefined],
  planRow: (target: Target, where: Planned) => ChangeRow,
): QueryPlan => {
  const target = new Target(scope, tree, command)
  const sources = [
    scanOf(scope, target.range, tree.whereClause),
    ...planSources(scope, from, tree.whereClause),
  ]
  const where = planWhere(scope, tree.whereClause)
  const columns = target.planReturning(tree)
  const change = planRow(target, where)
  return {
    columns,
    *run(evaluation) {
      const matches = new Matches(evaluation, sources, where)
      const rows: Datum[][] = []
      while (yield* matches.next())
        if (yield* change(evaluation)) rows.push(yield* target.returned(evaluation))
      return { rows, count: rows.length }
    },
  }
}

const currentOf = ({ rows }: Evaluation, { range }: Target): StoredRow =>
  rows[range.slot]?.stored as StoredRow

export const planUpdate = (scope: Scope, tree: Update): QueryPlan =>
  planChange(scope, tree, ['UPDATE', tree.fromClause], (target, where) => {
    const newValues = target.assignments(tree.targetList)
    return function* (evaluation) {
      const { running } = evaluation
      const seen = currentOf(evaluation, target)
      // The values are computed before the wait for the lock, and again only if the row has changed: a time in them may be old.
      let columns = target.check(running, yield* newValues(evaluation))
      if (!(yield* lockCurrent(evaluation, target.range, where, FOR_CHANGE))) return false
      const locked = currentOf(evaluation, target)
      if (locked !== seen) columns = target.check(running, yield* newValues(evaluation))
      yield* target.write(evaluation, locked.key, locked, columns)
      return true
    }
  })

export const planDelete = (scope: Scope, tree: Delete): QueryPlan =>
  planChange(
    scope,
    tree,
    ['DELETE', tree.usingClause],
    (target, where) =>
      function* (evaluation) {
        if (!(yield* lockCurrent(evaluation, target.range, where, FOR_CHANGE))) return false
        const { running } = evaluation
        const row = currentOf(evaluation, target)
        noteWrite(running, {
          table: tableOf(running.state, target.table.id),
          key: row.key,
          isIndexed: false,
        })
        deleteRow(running, target.table, row)
        return true
      },
  )
