/** Enforces foreign keys after a statement, with the queries that PostgreSQL uses and so with their locks (utils/adt/ri_triggers.c). */

import { tableOf } from '../../../../services/sql/memory.ts'
import { newestOf } from '../../../../services/sql/rows.ts'
import type { Columns } from '../../../../services/sql/values.ts'
import type { Execution } from '../../../../services/sql/waits.ts'
import type { Running } from '../backend.ts'
import { raise } from '../errors.ts'
import { defer } from '../notifications.ts'
import { noteReplicaRead, passPoint } from '../request-notes.ts'
import { namedAs } from '../storage/catalog.ts'
import type { Column, ForeignKey, TableDefinition } from '../storage/catalog.ts'
import { refuseTable } from '../storage/gaps.ts'
import { concurrentChange } from '../storage/heap.ts'
import { keyText } from '../storage/indexes.ts'
import { isInSnapshot } from '../storage/visibility.ts'
import { parse } from '../syntax/parse.ts'
import type { DataStatement } from '../syntax/tree.ts'
import type { Datum, Type } from '../values/types.ts'
import { valueAt } from './scope.ts'
import type { Result, RowChange } from './scope.ts'
import { evaluationFor, planStatement } from './statement.ts'
import type { StatementPlan } from './statement.ts'

type KeyValues = readonly { readonly type: Type; readonly value: Datum }[]

const valuesIn = (table: TableDefinition, names: readonly string[], row: Columns): KeyValues =>
  names.map((name) => {
    const { type, gap } = table.columns.find((each) => each.name === name) as Column
    return gap ? refuseTable(table, gap) : { type, value: valueAt(row, name) }
  })

const quoted = (name: string): string => `"${name.replaceAll('"', '""')}"`

const tableText = ({ schema, name }: TableDefinition): string => `${quoted(schema)}.${quoted(name)}`

const whereText = (names: readonly string[]): string =>
  `WHERE ${names.map((name, at) => `${quoted(name)} = $${at + 1}`).join(' AND ')}`

/** `seesNewest`: it also finds the rows that were committed after the snapshot of the transaction. */
function* query(running: Running, sql: string, key: KeyValues, seesNewest: boolean) {
  const plan = yield* planStatement(
    running,
    parse(sql)[0] as DataStatement,
    key.map(({ type }) => type),
  )
  const evaluation = evaluationFor(
    running,
    plan,
    key.map(({ value }) => value),
    seesNewest,
  )
  running.backend.checksKey = true
  const { rows } = yield* plan.query.run(evaluation, 1)
  running.backend.checksKey = false
  return { isFound: rows.length > 0, changes: evaluation.changes }
}

const lockingText = (table: TableDefinition, names: readonly string[]): string =>
  `SELECT FROM ${tableText(table)} ${whereText(names)} FOR KEY SHARE`

/** A new or changed row must have a parent, whose key then stays locked. */
function* checkParent(
  running: Running,
  key: ForeignKey,
  { table, after }: RowChange,
): Execution<void> {
  const stored = tableOf(running.state, table.id)
  if (after === undefined || newestOf(stored, after.key, running.session) !== after.version) return
  const parent = namedAs(running, key.parent) as TableDefinition
  const { columns } = after.version
  const values = valuesIn(table, key.columns, columns)
  if ((yield* query(running, lockingText(parent, key.parentColumns), values, false)).isFound) return
  raise(
    '23503',
    `insert or update on table "${table.name}" violates foreign key constraint "${key.name}"`,
    {
      detail: `${keyText(table, key, columns)} is not present in table "${parent.name}".`,
      table: table.name,
      constraint: key.name,
    },
  )
}

/** No row may refer to a key that is gone. Unless the action is RESTRICT, another row may have taken that key. */
function* checkChildren(
  running: Running,
  key: ForeignKey,
  parent: TableDefinition,
  old: Columns,
  restricts = false,
): Execution<void> {
  const child = namedAs(running, key.child) as TableDefinition
  const values = valuesIn(parent, key.parentColumns, old)
  if (
    !restricts &&
    (yield* query(running, lockingText(parent, key.parentColumns), values, true)).isFound
  )
    return
  if (!(yield* query(running, lockingText(child, key.columns), values, true)).isFound) return
  const constraint = `${restricts ? 'RESTRICT setting of ' : ''}foreign key constraint "${key.name}"`
  const shown = keyText(parent, { ...key, columns: key.parentColumns }, old)
  raise(
    restricts ? '23001' : '23503',
    `update or delete on table "${parent.name}" violates ${constraint} on table "${child.name}"`,
    {
      detail: `${shown} is ${restricts ? '' : 'still '}referenced from table "${child.name}".`,
      table: child.name,
      constraint: key.name,
    },
  )
}

/** CASCADE, SET NULL or SET DEFAULT. Returns the changes of the children. */
function* changeChildren(
  running: Running,
  key: ForeignKey,
  { table, after }: RowChange,
  old: Columns,
): Execution<readonly RowChange[]> {
  const child = namedAs(running, key.child) as TableDefinition
  const action = after === undefined ? key.onDelete : key.onUpdate
  const cascades = action === 'cascade'
  const assignments = key.columns.map(
    (name, at) =>
      `${quoted(name)} = ${cascades ? `$${key.columns.length + at + 1}` : action.replace('set ', '')}`,
  )
  const command =
    cascades && after === undefined
      ? `DELETE FROM ${tableText(child)}`
      : `UPDATE ${tableText(child)} SET ${assignments.join()}`
  const rows = cascades && after !== undefined ? [old, after.version.columns] : [old]
  const values = rows.flatMap((row) => valuesIn(table, key.parentColumns, row))
  const { changes } = yield* query(running, `${command} ${whereText(key.columns)}`, values, true)
  if (changes.some(({ before }) => before && !isInSnapshot(running, child, before)))
    concurrentChange()
  // The default may be the key that is gone.
  if (action === 'set default') yield* checkChildren(running, key, table, old)
  return changes
}

function* nowOrAtCommit(
  running: Running,
  key: ForeignKey,
  check: (then: Running) => Execution<void>,
): Execution<void> {
  if (key.isDeferred) defer(running, { kind: 'check', check })
  else yield* check(running)
}

/** Returns the further changes that one has caused. */
function* enforce(running: Running, change: RowChange): Execution<readonly RowChange[]> {
  const { table, before, after } = change
  const [old, row] = [before?.version.columns, after?.version.columns]
  const hasAll = (columns: Columns | undefined, names: readonly string[]): columns is Columns =>
    columns !== undefined && names.every((name) => Object.hasOwn(columns, name))
  const differs = (names: readonly string[]): boolean =>
    names.some((name) => old?.[name] !== row?.[name])
  let caused: readonly RowChange[] = []
  for (const key of table.foreignKeys) {
    if (key.parent !== table.id || !hasAll(old, key.parentColumns) || !differs(key.parentColumns))
      continue
    const action = row === undefined ? key.onDelete : key.onUpdate
    if (action === 'restrict') yield* checkChildren(running, key, table, old, true)
    else if (action === 'no action')
      yield* nowOrAtCommit(running, key, (then) => checkChildren(then, key, table, old))
    else caused = caused.concat(yield* changeChildren(running, key, change, old))
  }
  // So the second update of a row in one transaction locks its parents, although the first did not.
  const isOwn = before?.version.header?.xmin === running.backend.transactionId
  for (const key of table.foreignKeys) {
    if (key.child === table.id && hasAll(row, key.columns) && (isOwn || differs(key.columns)))
      yield* nowOrAtCommit(running, key, (then) => checkParent(then, key, change))
  }
  return caused
}

/** Executes a statement, and then the checks and actions of the foreign keys of all rows that it has changed. */
export function* runPlan(
  running: Running,
  plan: StatementPlan,
  parameters: readonly Datum[],
): Execution<Result> {
  const evaluation = evaluationFor(running, plan, parameters)
  if (plan.planner.uses.length > 0) {
    noteReplicaRead(running)
    yield* passPoint(running, 'snapshot')
  }
  const result = yield* plan.query.run(evaluation, Infinity)
  const { changes } = evaluation
  for (const change of changes)
    for (const caused of yield* enforce(running, change)) changes.push(caused)
  return result
}
