/** Plans a statement about rows, with its WITH. A plan is kept for as long as its tables are the same. */

import type { Execution } from '../../../../services/sql/waits.ts'
import type { Running } from '../backend.ts'
import { beginReading, checkWritable } from '../blocks.ts'
import { raise, SqlError, unmodelled } from '../errors.ts'
import { lockTable, lookUp } from '../storage/catalog.ts'
import { Visibility } from '../storage/visibility.ts'
import type { DataStatement, Tree, With } from '../syntax/tree.ts'
import type { Datum, Type } from '../values/types.ts'
import { planDelete, planUpdate } from './change.ts'
import { planInsert } from './insert.ts'
import { once, Scope } from './scope.ts'
import type { Evaluation, Planner, QueryPlan } from './scope.ts'
import { planSelect } from './select.ts'
import { planCombined } from './set-operations.ts'
import { renamed } from './sources.ts'
import { checkTypeError } from './unknown-columns.ts'

export interface StatementPlan {
  readonly query: QueryPlan
  readonly planner: Planner
  /** The beginning of its tag. */
  readonly command: string
  readonly parameters: readonly Type[]
}

/** The types that a client has given to the parameters; undefined for a text that can have none. */
export type Declared = readonly (Type | undefined)[] | undefined

const COMMANDS: Readonly<Record<string, string>> = {
  SelectStmt: 'SELECT',
  InsertStmt: 'INSERT 0',
  UpdateStmt: 'UPDATE',
  DeleteStmt: 'DELETE',
}

const commandOf = (tree: Tree): string | undefined => COMMANDS[Object.keys(tree)[0] as string]

export const isAboutRows = (tree: Tree): tree is DataStatement => commandOf(tree) !== undefined

const planBody = (scope: Scope, tree: DataStatement, types?: readonly Type[]): QueryPlan => {
  if ('SelectStmt' in tree) {
    const select = tree.SelectStmt
    return (select.valuesLists ?? select.larg)
      ? planCombined(scope, select)
      : planSelect(scope, select, types)
  }
  if ('InsertStmt' in tree) return planInsert(scope, tree.InsertStmt)
  return 'UpdateStmt' in tree
    ? planUpdate(scope, tree.UpdateStmt)
    : planDelete(scope, tree.DeleteStmt)
}

const planQuery = (scope: Scope, tree: DataStatement, types?: readonly Type[]): QueryPlan => {
  const [{ withClause }] = Object.values(tree) as [{ readonly withClause?: With }]
  const changes: QueryPlan[] = []
  for (const {
    CommonTableExpr: { ctename, ctequery, aliascolnames },
  } of withClause?.ctes ?? []) {
    if (scope.named.has(ctename))
      raise('42712', `WITH query name "${ctename}" specified more than once`)
    const isChange = !('SelectStmt' in ctequery)
    if (isChange && scope.outer !== undefined) {
      raise('0A000', 'WITH clause containing a data-modifying statement must be at the top level')
    }
    const own = planQuery(new Scope(scope.planner, scope), ctequery)
    const query = {
      ...own,
      columns: own.columns && renamed(`WITH query "${ctename}"`, own.columns, aliascolnames),
    }
    if (scope.outerUses > 0) unmodelled('a WITH that uses a column of an outer query')
    scope.named.set(ctename, query)
    if (isChange) changes.unshift(query)
  }
  const body = planBody(scope, tree, types)
  if (changes.length === 0) return body
  return {
    columns: body.columns,
    *run(evaluation, most) {
      const result = yield* body.run(evaluation, most)
      // Changes are made also if nothing reads their rows, the last one first.
      for (const change of changes) yield* once(evaluation, change)
      return result
    },
  }
}

const planWithin: Planner['query'] = (tree, outer, types) =>
  planQuery(new Scope(outer.planner, outer), tree, types)

export const newPlanner = (running: Running, tree: object, declared: Declared): Planner => ({
  tree,
  running,
  parameters: [...(declared ?? [])],
  takesParameters: declared !== undefined,
  uses: [],
  assumptions: [],
  writes: undefined,
  slots: 0,
  subqueries: new Map(),
  unknownOutputs: new Map(),
  query: planWithin,
})

function* planAnew(
  running: Running,
  tree: DataStatement,
  declared: Declared,
): Execution<StatementPlan> {
  const planner = newPlanner(running, tree, declared)
  try {
    return planWith(planner, tree)
  } catch (error) {
    if (!(error instanceof SqlError)) throw error
    checkTypeError(planner, error)
    // PostgreSQL locks a table before it looks for its columns, and so waits for an ALTER TABLE that adds them.
    for (const { table, mode } of planner.uses) yield* lockTable(running, table, mode)
    if (isCurrent(running, { planner })) throw error
    return yield* planAnew(running, tree, declared)
  }
}

const planWith = (planner: Planner, tree: DataStatement): StatementPlan => {
  const query = planQuery(new Scope(planner), tree)
  planner.running = undefined
  const parameters = Array.from(
    planner.parameters,
    (type, at) => type ?? raise('42P18', `could not determine data type of parameter $${at + 1}`),
  )
  return { query, planner, parameters, command: commandOf(tree) as string }
}

const plans = new WeakMap<
  DataStatement,
  { readonly declared: string; readonly plan: StatementPlan }
>()

const isCurrent = (running: Running, { planner }: Pick<StatementPlan, 'planner'>): boolean =>
  planner.uses.every(({ name, table }) => lookUp(running, name) === table) &&
  planner.assumptions.every((holds) => holds(running))

/** The plan of a statement, whose tables are then locked. */
export function* planStatement(
  running: Running,
  tree: DataStatement,
  types: Declared,
): Execution<StatementPlan> {
  beginReading(running)
  const declared = String(types)
  for (;;) {
    const kept = plans.get(tree)
    const plan =
      kept?.declared === declared && isCurrent(running, kept.plan)
        ? kept.plan
        : yield* planAnew(running, tree, types)
    if (running.state.role === 'replica' && plan.planner.uses.some(({ table }) => table.isUnlogged))
      raise('0A000', 'cannot access temporary or unlogged relations during recovery')
    if (plan !== kept?.plan) plans.set(tree, { declared, plan })
    for (const { table, mode } of plan.planner.uses) yield* lockTable(running, table, mode)
    // A table may have been dropped while the statement waited for it.
    if (isCurrent(running, plan)) return plan
  }
}

/** All parts of a statement see the rows as they are now, even if it waits, and none sees the changes of another. */
export const evaluationFor = (
  running: Running,
  { planner }: StatementPlan,
  parameters: readonly Datum[],
  seesNewest = false,
): Evaluation => {
  if (planner.writes !== undefined) checkWritable(running, planner.writes)
  const visibility = new Visibility(
    running,
    planner.uses.map(({ table }) => table),
    seesNewest,
  )
  return { running, parameters, rows: [], visibility, results: new Map(), changes: [] }
}
