/** Fails a statement of SQL text for the fault `refuse`, if the real server can fail it in that way. */

import { isInjected } from '../../../services/sql/injected-errors.ts'
import type { Running } from './backend.ts'
import { CANCELED } from './errors.ts'
import type { StatementPlan } from './plan/statement.ts'
import { concurrentChange } from './storage/heap.ts'
import { notSerializable } from './storage/serializable.ts'
import type { Tree } from './syntax/tree.ts'

/** Whether a statement changes or locks rows that exist. */
const takesRows = (tree: Tree, { planner }: StatementPlan): boolean =>
  'InsertStmt' in tree
    ? tree.InsertStmt.onConflictClause !== undefined
    : planner.writes !== undefined

/** Called before a statement is executed. Only a statement about rows has a plan. */
export const refuseStatement = (
  { state, session, backend }: Running,
  tree: Tree,
  plan: StatementPlan | undefined,
): void => {
  if ('TransactionStmt' in tree) return
  if (isInjected(state, session, '57014')) throw CANCELED
  if (plan === undefined || session.isolation !== 'repeatable read') return
  if (takesRows(tree, plan) && isInjected(state, session, '40001')) concurrentChange()
  const hasDependencies = backend.serial !== undefined && plan.planner.uses.length > 0
  if (hasDependencies && isInjected(state, session, '40001')) notSerializable()
}

/** Called before a commit. */
export const refuseCommit = ({ state, session, backend }: Running): void => {
  const canFail = backend.serial !== undefined && session.writes.length > 0
  if (canFail && isInjected(state, session, '40001')) notSerializable()
}
