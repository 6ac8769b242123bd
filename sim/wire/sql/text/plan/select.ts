/** Plans a SELECT: its rows are joined, grouped, given to window functions, sorted, made distinct, locked and limited, in this order. */

import type { Execution } from '../../../../services/sql/waits.ts'
import { raise, unmodelled } from '../errors.ts'
import type { Locking, Output, Select, Term } from '../syntax/tree.ts'
import type { Datum, Type } from '../values/types.ts'
import { argumentOf, typed } from './coerce.ts'
import { planIn, planTerm } from './expressions.ts'
import { planFilters } from './filters.ts'
import { planFrom } from './from-clause.ts'
import { checkGrouped, grouped } from './groups.ts'
import { Join } from './joins.ts'
import type { RowSource } from './joins.ts'
import { planLimits } from './limits.ts'
import { distinctBy, rowIdentity, rowOrder } from './ordering.ts'
import type { KeyColumn } from './ordering.ts'
import { noteLockOrder } from './other-plans.ts'
import { outputAt, planOutputs } from './outputs.ts'
import type { PlannedOutput } from './outputs.ts'
import { appliesTo, clauseText, lockMatch, planRowLocks } from './row-locks.ts'
import type { RangeLock } from './row-locks.ts'
import { restoreRows } from './scope.ts'
import type { Aggregates, Evaluation, Planned, QueryPlan, Row, RowCheck, Scope } from './scope.ts'
import { SET_FUNCTIONS } from './set-functions.ts'
import { functionSource } from './sources.ts'
import { calledName, columnIn, signatureOf, takesAdvisoryLock, termFor } from './terms.ts'
import { scalarOf } from './whole-rows.ts'
import { windowed } from './windows.ts'
import type { Windows } from './windows.ts'

/** `SELECT unnest(…)` is planned as if the function were the last entry of FROM. */
const withSetsInFrom = (
  scope: Scope,
  outputs: readonly Output[],
): readonly [readonly Output[], readonly RowSource[]] => {
  const sources: RowSource[] = []
  const changed = outputs.map((output) => {
    const { name, val: written } = output.ResTarget
    const cast = 'TypeCast' in written ? written.TypeCast : undefined
    const val = cast?.arg ?? written
    if (!('FuncCall' in val) || !SET_FUNCTIONS.has(calledName(val.FuncCall))) return output
    if (sources.length > 0) unmodelled('several functions that return sets in one list')
    const source = functionSource(scope, {
      functions: [{ List: { items: [val, {}] } }],
      alias: { aliasname: '' },
    })
    const column =
      scalarOf(source.range) ??
      unmodelled(`${calledName(val.FuncCall)}() with several columns in a list`)
    sources.push(source)
    scope.qualifiedOnly.push(column)
    const term = cast ? { TypeCast: { ...cast, arg: termFor(column) } } : termFor(column)
    return { ResTarget: { name: name ?? calledName(val.FuncCall), val: term } }
  })
  return [changed, sources]
}

/** The columns of a SELECT, followed by the expressions that only ORDER BY or DISTINCT ON have. */
class TargetList {
  readonly all: PlannedOutput[]
  readonly listed: readonly PlannedOutput[]
  private readonly scope: Scope

  constructor(scope: Scope, listed: readonly PlannedOutput[]) {
    this.scope = scope
    this.listed = listed
    this.all = [...listed]
  }

  keyAt(at: number): KeyColumn {
    const output = this.all[at] as PlannedOutput
    const value = typed(output.value)
    this.all[at] = { ...output, value }
    return { at, type: value.type }
  }

  keyFor(clause: string, term: Term): KeyColumn {
    const { scope, listed, all } = this
    const at =
      outputAt(scope, clause, term, listed) ??
      all.map((each) => signatureOf(scope, each.term)).indexOf(signatureOf(scope, term))
    return this.keyAt(at >= 0 ? at : all.push({ name: '', term, value: planTerm(scope, term) }) - 1)
  }

  /** GROUP BY prefers a column of FROM to one of the result. */
  groupedTerm(term: Term): Term {
    const { scope, listed } = this
    const at = columnIn(scope, term) ? undefined : outputAt(scope, 'GROUP BY', term, listed)
    return at === undefined ? term : (listed[at] as PlannedOutput).term
  }
}

const distinctKeysOf = (
  { distinctClause }: Select,
  targets: TargetList,
  sortKeys: readonly KeyColumn[],
): readonly KeyColumn[] => {
  if (distinctClause === undefined) return []
  const terms = distinctClause.filter((each): each is Term => Object.keys(each).length > 0)
  if (terms.length === 0) {
    if (sortKeys.some(({ at }) => at >= targets.listed.length))
      raise('42P10', 'for SELECT DISTINCT, ORDER BY expressions must appear in select list')
    return targets.listed.map((_, at) => targets.keyAt(at))
  }
  const keys = terms.map((term) => targets.keyFor('DISTINCT ON', term))
  const distinct = new Set(keys.map(({ at }) => at))
  const first = [...new Set(sortKeys.map(({ at }) => at))].slice(0, distinct.size)
  if (first.some((at) => !distinct.has(at)))
    raise('42P10', 'SELECT DISTINCT ON expressions must match initial ORDER BY expressions')
  return keys
}

const checkLockable = (
  tree: Select,
  clause: Locking | undefined,
  { list }: Aggregates,
  windows: Windows,
): void => {
  const obstacle =
    (tree.distinctClause && 'DISTINCT clause') ??
    (tree.groupClause && 'GROUP BY clause') ??
    (tree.havingClause && 'HAVING clause') ??
    (list[0] && 'aggregate functions') ??
    (windows.list[0] && 'window functions')
  if (clause !== undefined && obstacle !== undefined)
    raise('0A000', `${clauseText(clause)} is not allowed with ${obstacle}`)
}

/** The values of a row of the target list, with gaps for those that are not computed yet. */
type Computed = Datum[]

/** Visits each row with the values that are known of it. */
type EachRow = (
  evaluation: Evaluation,
  visit: (known: Computed) => Execution<boolean>,
) => Execution<unknown>

/** Only the keys are computed before the sort, so a function in the list is called for no more rows than LIMIT needs. */
const inOrder = (
  input: Pick<Join, 'each'>,
  values: readonly Planned[],
  sortKeys: readonly KeyColumn[],
  distinctKeys: readonly KeyColumn[],
  locks: readonly RangeLock[],
): EachRow => {
  const keys = [...sortKeys, ...distinctKeys]
  if (keys.length === 0) return (evaluation, visit) => input.each(evaluation, () => visit([]))
  const positions = new Set(keys.map(({ at }) => at))
  const [order, identity] = [rowOrder(keys), rowIdentity(distinctKeys)]
  return function* (evaluation, visit) {
    const found: { readonly rows: readonly Row[]; readonly known: Computed }[] = []
    yield* input.each(evaluation, function* () {
      const known: Computed = []
      for (const at of positions) known[at] = yield* (values[at] as Planned).get(evaluation)
      found.push({ rows: [...evaluation.rows], known })
      return true
    })
    found.sort((left, right) => order(left.known, right.known))
    if (locks.some(([, { ifLocked }]) => ifLocked === 'wait'))
      noteLockOrder(
        evaluation,
        keys,
        found.map(({ known }) => known),
      )
    const kept =
      distinctKeys.length === 0 ? found : distinctBy(found, ({ known }) => identity(known))
    for (const { rows, known } of kept) {
      restoreRows(evaluation, rows)
      if (!(yield* visit(known))) return
    }
  }
}

/** The result for the current rows; undefined if their lock leaves them out. A time in it is from before the wait, unless they changed. */
const lockedOutput = (outputs: readonly Planned[], locks: readonly RangeLock[], join: Join) => {
  function* completed(evaluation: Evaluation, known: Computed): Execution<Datum[]> {
    const row: Datum[] = []
    for (const [at, output] of outputs.entries())
      row.push(at in known ? (known[at] as Datum) : yield* output.get(evaluation))
    return row
  }
  return function* (
    evaluation: Evaluation,
    known: Computed,
    admits?: RowCheck,
  ): Execution<Datum[] | undefined> {
    const row = yield* completed(evaluation, known)
    if (admits !== undefined && !(yield* admits(row))) return undefined
    const outcome = yield* lockMatch(evaluation, locks, join)
    if (outcome === 'left out') return undefined
    return outcome === 'same' ? row : yield* completed(evaluation, [])
  }
}

/** Whether EXISTS can ignore all but FROM and WHERE (subselect.c, simplify_EXISTS_query). */
const isSimple = ({ limitCount, limitOffset, havingClause, lockingClause }: Select): boolean =>
  !(limitOffset ?? havingClause ?? lockingClause) &&
  (limitCount === undefined ||
    ('A_Const' in limitCount && (limitCount.A_Const.ival?.ival ?? 0) > 0))

const withoutList = (join: Join): QueryPlan => ({
  columns: [],
  *run(evaluation) {
    const isEmpty = yield* join.each(evaluation, function* () {
      return false
    })
    return { rows: isEmpty ? [] : [[]] }
  },
})

export const planSelect = (scope: Scope, tree: Select, types: readonly Type[] = []): QueryPlan => {
  const clauses = (tree.lockingClause ?? []).map((each) => each.LockingClause)
  const from = planFrom(scope, tree.fromClause, (name) =>
    clauses.filter((each) => appliesTo(each, name)),
  )
  const [list, sets] = withSetsInFrom(scope, tree.targetList ?? [])
  const aggregates: Aggregates = (scope.aggregates = { slot: scope.planner.slots++, list: [] })
  const windows: Windows = (scope.windows = { slot: scope.planner.slots++, list: [] })
  const targets = new TargetList(scope, planOutputs(scope, list, from.columns))
  const filters = [...from.filters, ...planFilters(scope, tree.whereClause)]
  scope.windows = undefined
  const having =
    tree.havingClause && argumentOf('HAVING', planTerm(scope, tree.havingClause), 'bool')
  scope.windows = windows
  const sortKeys = (tree.sortClause ?? []).map(({ SortBy: order }) => ({
    ...targets.keyFor('ORDER BY', order.node),
    order,
  }))
  const groupTerms = (tree.groupClause ?? []).map((term) => targets.groupedTerm(term))
  const groupKeys = groupTerms.map((term) => typed(planIn(scope, 'GROUP BY', term)))
  const distinctKeys = distinctKeysOf(tree, targets, sortKeys)
  const limits = planLimits(scope, tree)
  const values = targets.all.map(({ value }, at) => typed(value, types[at]))
  const isGrouped = groupKeys.length + aggregates.list.length > 0 || having !== undefined
  if (sets.length > 0 && (isGrouped || clauses.length + windows.list.length > 0))
    unmodelled('a function that returns a set in a SELECT that groups, numbers or locks rows')
  checkLockable(tree, clauses[0], aggregates, windows)
  if (isGrouped)
    checkGrouped(
      scope,
      groupTerms,
      targets.all.map(({ term }) => term).concat(tree.havingClause ?? []),
    )

  const join = new Join([...from.parts, ...sets], filters)
  const input = isGrouped ? grouped(join, groupKeys, aggregates, having) : join
  const locks = planRowLocks(scope, clauses, from.parts, filters)
  const eachRow = inOrder(windowed(input, windows), values, sortKeys, distinctKeys, locks)
  const output = lockedOutput(values.slice(0, targets.listed.length), locks, join)
  function* each(
    evaluation: Evaluation,
    visit: RowCheck,
    admits?: RowCheck,
    most = Infinity,
  ): Execution<void> {
    const [start, end] = yield* limits(evaluation, most)
    if (start === end) return
    let count = 0
    yield* eachRow(evaluation, function* (known) {
      const row = yield* output(evaluation, known, admits)
      return row === undefined || ((++count <= start || (yield* visit(row))) && count < end)
    })
  }
  const callsLock = [...targets.listed, ...filters].some(({ term }) => takesAdvisoryLock(term))
  const isLocking =
    locks.length > 0 || callsLock || join.sources.some(({ query }) => query?.locking)
  const hasWindows = windows.list.length > 0
  // Without a sort, PostgreSQL may read only as many rows as are asked for.
  if (isLocking && hasWindows && windows.list.every(({ keys }) => keys.length === 0))
    unmodelled('OVER () in a query that takes locks')
  const hasLimit = (tree.limitCount ?? tree.limitOffset) !== undefined
  return {
    locking: isLocking
      ? {
          each,
          limitsLocks: hasLimit && locks.length > 0,
          isFenced: hasLimit || isGrouped || hasWindows || callsLock,
        }
      : undefined,
    columns: targets.listed.map(({ name }, at) => ({ name, type: (values[at] as Planned).type })),
    forExists: aggregates.list.length === 0 && isSimple(tree) ? withoutList(join) : undefined,
    *run(evaluation, most) {
      const rows: (readonly Datum[])[] = []
      function* collect(row: readonly Datum[]): Execution<boolean> {
        rows.push(row)
        return true
      }
      yield* each(evaluation, collect, undefined, most)
      return { rows }
    },
  }
}
