/** Plans INSERT, with ON CONFLICT (src/backend/executor/nodeModifyTable.c). */

import { lockVersion } from '../../../../services/sql/postgres.ts'
import type { Columns } from '../../../../services/sql/values.ts'
import type { Execution } from '../../../../services/sql/waits.ts'
import type { Running } from '../backend.ts'
import { columnTerm } from '../define/stored-terms.ts'
import { raise, unmodelled } from '../errors.ts'
import { passPoint } from '../request-notes.ts'
import type { Column, UniqueIndex } from '../storage/catalog.ts'
import {
  changeOf,
  concurrentChange,
  markLocked,
  newKey,
  raiseForWait,
  turnOf,
} from '../storage/heap.ts'
import type { StoredRow } from '../storage/heap.ts'
import { findConflict, raiseConflict } from '../storage/indexes.ts'
import { isInSnapshot } from '../storage/visibility.ts'
import type { Insert, OnConflict, Term } from '../syntax/tree.ts'
import type { Datum } from '../values/types.ts'
import { lockingForChange } from './change.ts'
import { assigned } from './coerce.ts'
import { planIn, planWhere } from './expressions.ts'
import { columnsFrom, rowOf, valuesOf } from './scope.ts'
import type { Evaluation, Planned, QueryPlan, Scope } from './scope.ts'
import { expressionsFor, rowsOfValues } from './set-operations.ts'
import { Target } from './target.ts'
import { conjunctsOf, signatureOf } from './terms.ts'

/** Gives the functions that compute the new rows, each when its turn has come. */
type NewRows = (evaluation: Evaluation) => Execution<readonly (() => Execution<Datum[]>)[]>

const listedColumns = (target: Target, { cols }: Insert): readonly Column[] =>
  cols?.map(({ ResTarget: { name } }, at) => {
    const isRepeated = cols.findIndex((each) => each.ResTarget.name === name) < at
    return isRepeated
      ? raise('42701', `column "${name}" specified more than once`)
      : target.column(name)
  }) ?? target.table.columns

const planRows = (scope: Scope, target: Target, tree: Insert): NewRows => {
  const { planner } = scope
  const listed = listedColumns(target, tree)
  /** The values of all columns. Undefined stands for DEFAULT. */
  const completed = (given: readonly (Planned | undefined)[]): readonly Planned[] => {
    if (given.length > listed.length)
      raise('42601', 'INSERT has more expressions than target columns')
    if (tree.cols && given.length < listed.length)
      raise('42601', 'INSERT has more target columns than expressions')
    const values = listed.map((column, at) => given[at] && assigned(given[at], column))
    return target.table.columns.map((column) => {
      const value = values[listed.indexOf(column)]
      const isOverridden = column.isIdentity && tree.override === 'OVERRIDING_SYSTEM_VALUE'
      if (value && column.isGenerated && !isOverridden)
        raise('428C9', `cannot insert a non-DEFAULT value into column "${column.name}"`)
      return value ?? target.defaultFor(column)
    })
  }
  const source = tree.selectStmt?.SelectStmt
  const hasClauses =
    source?.withClause ??
    source?.sortClause ??
    source?.limitCount ??
    source?.limitOffset ??
    source?.lockingClause
  if (source === undefined || (source.valuesLists !== undefined && !hasClauses)) {
    const planValue = (term: Term) =>
      'SetToDefault' in term ? undefined : planIn(scope, 'VALUES', term)
    const written = source?.valuesLists === undefined ? [[]] : rowsOfValues(source.valuesLists)
    const rows = written.map((terms) => completed(terms.map(planValue)))
    return function* (evaluation) {
      return rows.map((row) => () => valuesOf(evaluation, row))
    }
  }
  const query = planner.query(
    { SelectStmt: source },
    scope,
    listed.map(({ type }) => type),
  )
  const result = expressionsFor(scope, query)
  const row = completed(result.values)
  return function* (evaluation) {
    return (yield* query.run(evaluation, Infinity)).rows.map((values) => () => {
      result.select(evaluation, values)
      return valuesOf(evaluation, row)
    })
  }
}

/** The indexes whose conflicts are handled. A partial one counts if the clause repeats its condition. */
const arbitersOf = (
  scope: Scope,
  { table }: Target,
  { infer, action }: OnConflict,
): readonly UniqueIndex[] => {
  if (infer === undefined) {
    if (action === 'ONCONFLICT_NOTHING') return table.uniques
    return raise(
      '42601',
      'ON CONFLICT DO UPDATE requires inference specification or constraint name',
    )
  }
  const { conname, indexElems = [], whereClause } = infer
  if (conname !== undefined) {
    const named = table.uniques.find(
      ({ name, constraint }) => name === conname && constraint !== undefined,
    )
    if (named?.operators && action !== 'ONCONFLICT_NOTHING')
      raise('42809', 'ON CONFLICT DO UPDATE not supported with exclusion constraints')
    return [
      named ?? raise('42704', `constraint "${conname}" for table "${table.name}" does not exist`),
    ]
  }
  const asked = indexElems.map(
    ({ IndexElem: { name = '', expr = columnTerm(name), collation, opclass } }) => {
      if (collation ?? opclass) unmodelled('ON CONFLICT with a collation or an operator class')
      planIn(scope, 'index expressions', expr)
      return signatureOf(scope, expr)
    },
  )
  planWhere(scope, whereClause)
  const uniques = table.uniques.filter(({ operators }) => !operators)
  const fitting = uniques.filter(({ columns, terms = columns.map(columnTerm) }) => {
    const own = terms.map((term) => signatureOf(scope, term))
    return own.every((part) => asked.includes(part)) && asked.every((part) => own.includes(part))
  })
  // PostgreSQL compares expressions after it has added and removed casts.
  if (
    fitting.length === 0 &&
    indexElems.some(({ IndexElem }) => IndexElem.expr) &&
    uniques.some(({ terms }) => terms)
  )
    unmodelled('ON CONFLICT with an expression that is written differently in its index')
  const given = conjunctsOf(whereClause).map((term) => signatureOf(scope, term))
  const found = fitting.filter(({ where }) =>
    conjunctsOf(where).every((term) => given.includes(signatureOf(scope, term))),
  )
  // PostgreSQL can also prove that one condition implies the other.
  if (found.length === 0 && fitting.length > 0 && given.length > 0)
    unmodelled('ON CONFLICT with another condition than that of its partial index')
  return found.length > 0
    ? found
    : raise(
        '42P10',
        'there is no unique or exclusion constraint matching the ON CONFLICT specification',
      )
}

/** Handles a conflict: whether it has written a row, or `again` if the other row has changed in the meantime. */
type Resolve = (
  evaluation: Evaluation,
  other: StoredRow,
  proposed: Columns,
) => Execution<boolean | 'again'>

/** Above READ COMMITTED, a statement must not act on a row that its snapshot does not show. */
const checkVisible = ({ running }: Evaluation, { table }: Target, row: StoredRow): void => {
  if (!isInSnapshot(running, table, row)) concurrentChange()
}

const planResolve = (
  scope: Scope,
  target: Target,
  { targetList, whereClause }: OnConflict,
): Resolve => {
  if (targetList === undefined) {
    return function* (evaluation, other) {
      checkVisible(evaluation, target, other)
      return false
    }
  }
  const excluded = scope.addRange({ name: 'excluded', columns: target.table.columns })
  const newValues = target.assignments(targetList)
  const newRow = target.planNewRow('update', targetList)
  const where = planWhere(scope, whereClause)
  scope.ranges = [target.range]
  const locking = lockingForChange(target.setsKey(targetList))
  return function* (evaluation, other, proposed) {
    const { running, rows, changes } = evaluation
    const { key, version } = other
    if (changes.some(({ after }) => after?.version === version))
      raise('21000', 'ON CONFLICT DO UPDATE command cannot affect row a second time')
    const turn = turnOf(running, target.table)
    // The row stays locked also if the condition is false.
    const locked = yield* lockVersion(turn, key, version, locking)
    if (typeof locked === 'object') raiseForWait(locked)
    if (locked !== 'locked') {
      return turn.session.snapshot === undefined
        ? 'again'
        : concurrentChange(changeOf(running, version))
    }
    checkVisible(evaluation, target, other)
    markLocked(running, turn.table, version)
    rows[target.range.slot] = rowOf(other)
    rows[excluded.slot] = { columns: proposed }
    if ((yield* where.get(evaluation)) !== 1) return false
    const columns = yield* newRow(evaluation, version.columns, yield* newValues(evaluation))
    if (columns !== undefined)
      yield* target.write(evaluation, key, other, columns, { wasLocked: true })
    return columns !== undefined
  }
}

export const planInsert = (scope: Scope, tree: Insert): QueryPlan => {
  const target = new Target(scope, tree, 'INSERT')
  const { table } = target
  // The new rows cannot use the columns of their table.
  scope.ranges = []
  const newRows = planRows(scope, target, tree)
  scope.ranges = [target.range]
  const clause = tree.onConflictClause
  const arbiters = (clause ? arbitersOf(scope, target, clause) : []).map(({ name }) => name)
  const newRow = target.planNewRow('insert')
  const resolve = clause && planResolve(scope, target, clause)

  function* conflictOf(
    running: Running,
    key: string,
    columns: Columns,
  ): Execution<StoredRow | undefined> {
    const all = target.indexes(running)
    const handled = all.filter(({ name }) => arbiters.includes(name))
    const other = yield* findConflict(running, table, handled, key, columns)
    const canRace = other === undefined && handled.length < all.length
    if (!canRace || !(yield* passPoint(running, 'snapshot'))) return other
    // A row that has come since that check is a conflict only for the arbiters. For any other index it is a duplicate (execIndexing.c).
    for (const index of all.filter((one) => !handled.includes(one))) {
      const duplicate = yield* findConflict(running, table, [index], key, columns)
      if (duplicate) raiseConflict(table, index, columns, duplicate)
    }
    return yield* findConflict(running, table, handled, key, columns)
  }

  function* insert(evaluation: Evaluation, columns: Columns): Execution<boolean> {
    const { running } = evaluation
    const key = newKey(turnOf(running, table).table)
    while (resolve !== undefined) {
      const other = yield* conflictOf(running, key, columns)
      if (other === undefined) break
      const outcome = yield* resolve(evaluation, other, columns)
      if (outcome !== 'again') return outcome
    }
    yield* target.write(evaluation, key, undefined, columns, { arbiters })
    return true
  }

  return {
    columns: target.planReturning(tree),
    *run(evaluation) {
      const rows: Datum[][] = []
      for (const compute of yield* newRows(evaluation)) {
        const proposed = columnsFrom(table.columns, yield* compute())
        const columns = yield* newRow(evaluation, undefined, proposed)
        if (columns && (yield* insert(evaluation, columns)))
          rows.push(yield* target.returned(evaluation))
        yield* passPoint(evaluation.running, 'lock')
      }
      return { rows }
    },
  }
}
