/** Plans the single entries of FROM: tables, views of the system, queries and functions. */

import { MODE } from '../../../../services/sql/named-locks.ts'
import type { Running } from '../backend.ts'
import { raise, unmodelled } from '../errors.ts'
import { tableNamed } from '../storage/catalog.ts'
import type { TableDefinition } from '../storage/catalog.ts'
import { refuseTable, wholeGapOf } from '../storage/gaps.ts'
import { systemView } from '../storage/system-views.ts'
import type { FunctionSource, QuerySource, Relation, Word } from '../syntax/tree.ts'
import { Cursor } from './cursors.ts'
import { planCall } from './function-sources.ts'
import type { RowSource } from './joins.ts'
import { scanOf } from './lookups.ts'
import { columnsFrom, once, Scope } from './scope.ts'
import type { LockingQuery, QueryPlan, Range, ResultColumn } from './scope.ts'
import { calledName } from './terms.ts'

type TableRange = Range & { readonly table: TableDefinition }

/** Adds a table to a scope, and to those that the statement locks. */
export const useTable = (scope: Scope, name: Relation, mode: number): TableRange => {
  const { planner } = scope
  if (systemView(name, planner.tree) !== undefined) unmodelled(`a change of ${name.relname}`)
  const table = tableNamed(planner.running as Running, name)
  const gap = wholeGapOf(table)
  if (gap !== undefined) refuseTable(table, gap)
  planner.uses.push({ name, table, mode })
  const range = { name: name.alias?.aliasname ?? name.relname, columns: table.columns, table }
  return scope.addRange(range) as TableRange
}

export const tableSource = (range: TableRange): RowSource => ({
  range,
  needs: [],
  read: scanOf(range.table),
})

/** The columns with the names that an alias gives them. `owner` is for the error: `table "t"`. */
export const renamed = (
  owner: string,
  columns: readonly ResultColumn[],
  names: readonly Word[] = [],
): readonly ResultColumn[] => {
  if (names.length > columns.length)
    raise(
      '42P10',
      `${owner} has ${columns.length} columns available but ${names.length} columns specified`,
    )
  return columns.map(({ name, type }, at) => ({ name: names[at]?.String.sval ?? name, type }))
}

const cursorOf =
  (query: QueryPlan, locking: LockingQuery, isShared: boolean): RowSource['cursor'] =>
  (evaluation, admits) => {
    const known = evaluation.results.get(query)
    const cursor =
      isShared && known instanceof Cursor ? known : new Cursor(evaluation, locking, admits)
    evaluation.results.set(query, cursor)
    return cursor
  }

/** `isShared`: its rows are the same throughout the statement. */
const resultSource = (
  scope: Scope,
  range: Omit<Range, 'slot'>,
  query: QueryPlan,
  isShared: boolean,
  needs: readonly Range[] = [],
): RowSource => ({
  range: scope.addRange(range),
  needs,
  query,
  cursor: query.locking && cursorOf(query, query.locking, isShared),
  *read(evaluation) {
    const { rows } = yield* isShared ? once(evaluation, query) : query.run(evaluation, Infinity)
    return rows.map((values) => ({ columns: columnsFrom(range.columns, values) }))
  },
})

/** A function sees the entries before it, also without LATERAL. */
export const functionSource = (
  scope: Scope,
  { functions, alias, ordinality, coldeflist }: FunctionSource,
): RowSource => {
  const [{ FuncCall: call }] = functions[0].List.items
  const border = new Scope(scope.planner, scope)
  const [set, needs] = scope.withRangesUsed(() => planCall(border, call, coldeflist))
  const name = alias?.aliasname ?? calledName(call)
  const own = set.columns.map((column) => ({ name: column.name ?? name, type: column.type }))
  if (ordinality) own.push({ name: 'ordinality', type: 'int8' })
  const columns = renamed(`table "${name}"`, own, alias?.colnames)
  const query: QueryPlan = {
    columns,
    *run(evaluation) {
      return { rows: (yield* set.rows(evaluation)).map((row, at) => [...row, at + 1]) }
    },
  }
  const isScalar = columns.length === 1 && coldeflist === undefined
  return resultSource(scope, { name, columns, isScalar }, query, border.outerUses === 0, needs)
}

export const querySource = (scope: Scope, { subquery, alias, lateral }: QuerySource): RowSource => {
  const { planner, ranges } = scope
  const used = scope.uses.length
  const border = new Scope(planner, scope)
  const [query, needs] = scope.withRangesUsed(() =>
    scope.seeingOnly(lateral ? ranges : [], () => planner.query(subquery, border)),
  )
  const name = alias?.aliasname ?? `unnamed_subquery_${ranges.length}`
  const columns = renamed(`table "${name}"`, query.columns ?? [], alias?.colnames)
  return {
    ...resultSource(
      scope,
      { name, columns, isSubquery: true },
      query,
      border.outerUses === 0,
      needs,
    ),
    partner: { query, uses: scope.uses.slice(used) },
  }
}

/** A query of WITH, a view or a table. `isLocked`: whether a SELECT locks its rows. */
export const namedSource = (scope: Scope, relation: Relation, isLocked: boolean): RowSource => {
  const { relname, schemaname, alias } = relation
  const name = alias?.aliasname ?? relname
  const named = schemaname === undefined ? scope.queryNamed(relname) : undefined
  if (named !== undefined) {
    const columns =
      named.columns ?? raise('0A000', `WITH query "${relname}" does not have a RETURNING clause`)
    return resultSource(scope, { name, columns }, named, true)
  }
  const view = isLocked ? undefined : systemView(relation, scope.planner.tree)
  if (view === undefined)
    return tableSource(useTable(scope, relation, isLocked ? MODE.rowShare : MODE.accessShare))
  const columns = Object.entries(view.columns).map(([column, type]) => ({ name: column, type }))
  const query: QueryPlan = {
    columns,
    *run({ running }) {
      return { rows: view.rows(running) }
    },
  }
  return resultSource(scope, { name, columns, isPartial: true }, query, true)
}
