/** Window functions with the default frame, which ends with the last row that sorts like the current one (manual, functions-window). */

import type { Execution } from '../../../../services/sql/waits.ts'
import { unmodelled } from '../errors.ts'
import type { FunctionCall, Term, WindowDefinition } from '../syntax/tree.ts'
import type { Datum, Type } from '../values/types.ts'
import { isAggregateName, planAggregate } from './aggregates.ts'
import { constant, converted, immediate, labelOf, typed, unified } from './coerce.ts'
import type { Join, Visit } from './joins.ts'
import { keyColumnsOf, rowOrder } from './ordering.ts'
import { columnsFrom, restoreRows, valueAt, valuesOf } from './scope.ts'
import type { Evaluation, Planned, Row, Scope } from './scope.ts'
import { calledName } from './terms.ts'

type Values = readonly Datum[]

/** Where a row is in its partition. Its peers are the rows that sort like it. */
interface Position {
  readonly at: number
  readonly firstPeer: number
  readonly lastPeer: number
  /** How many groups of peers there are up to its own. */
  readonly groups: number
}

interface Computation {
  readonly type: Type
  readonly inputs: readonly Planned[]
  /** `rows` are the values of its inputs in the sorted partition. */
  valueAt(rows: readonly Values[], position: Position, evaluation: Evaluation): Datum
}

interface WindowCall extends Computation {
  /** Those of PARTITION BY, and then those of ORDER BY. */
  readonly keys: readonly Planned[]
  readonly byPartition: (left: Values, right: Values) => number
  readonly byAll: (left: Values, right: Values) => number
}

/** The window functions of a SELECT so far, and the slot of their values. */
export interface Windows {
  readonly slot: number
  readonly list: WindowCall[]
}

type Form = (given: readonly Planned[]) => Computation | undefined

const counting =
  (count: (position: Position) => number): Form =>
  (inputs) =>
    inputs.length > 0
      ? undefined
      : { type: 'int8', inputs, valueAt: (_, position) => count(position) }

const picking =
  (pick: (position: Position) => number): Form =>
  ([value, second]) =>
    value === undefined || value.as !== undefined || second !== undefined
      ? undefined
      : {
          type: value.type,
          inputs: [value],
          valueAt: (rows, position) => rows[pick(position)]?.[0] ?? null,
        }

const shifted =
  (sign: 1 | -1): Form =>
  ([value, given = constant('int4', 1), otherwise, fourth]) => {
    const offset = converted(given, 'int4', 'implicit')
    if (value === undefined || value.as !== undefined || !offset || fourth) return undefined
    const [type, values] = unified('lag', otherwise ? [value, otherwise] : [value])
    return {
      type,
      inputs: [offset, ...values],
      valueAt(rows, { at }) {
        const [count = null, , byDefault = null] = rows[at] as Values
        if (count === null) return null
        const other = rows[at + sign * Number(count)]
        return other === undefined ? byDefault : (other[1] ?? null)
      },
    }
  }

const FORMS = new Map<string, Form>([
  ['row_number', counting(({ at }) => at + 1)],
  ['rank', counting(({ firstPeer }) => firstPeer + 1)],
  ['dense_rank', counting(({ groups }) => groups)],
  ['first_value', picking(() => 0)],
  ['last_value', picking(({ lastPeer }) => lastPeer)],
  ['lag', shifted(-1)],
  ['lead', shifted(1)],
])

type PlanTerm = (term: Term) => Planned

const computationOf = (call: FunctionCall, plan: PlanTerm): Computation => {
  const name = calledName(call)
  if (call.agg_distinct ?? call.agg_order) unmodelled(`this form of the window function ${name}()`)
  if (isAggregateName(name)) {
    const [type, aggregate] = planAggregate(call, plan)
    return {
      type,
      inputs: [aggregate.filter ?? constant('bool', 1), ...aggregate.inputs],
      valueAt(rows, { lastPeer }, evaluation) {
        const counted = rows.slice(0, lastPeer + 1).filter(([passes]) => passes === 1)
        return aggregate.over(
          counted.map((row) => row.slice(1)),
          evaluation,
        )
      },
    }
  }
  const given = (call.args ?? []).map((each) =>
    'NamedArgExpr' in each ? unmodelled(`a named argument of ${name}()`) : plan(each),
  )
  return (
    (call.agg_filter ? undefined : FORMS.get(name)?.(given)) ??
    unmodelled(`the window function ${name}(${given.map(labelOf).join(', ')})`)
  )
}

/** Adds a call to the window functions of its SELECT. */
export const windowCall = (
  scope: Scope,
  call: FunctionCall,
  { partitionClause = [], orderClause = [] }: WindowDefinition,
  plan: PlanTerm,
): Planned => {
  const { windows } = scope
  if (windows === undefined || typeof scope.aggregates === 'string')
    return unmodelled('a window function in this place')
  scope.windows = undefined
  const computation = computationOf(call, plan)
  const keys = [...partitionClause, ...orderClause.map(({ SortBy }) => SortBy.node)].map((term) =>
    typed(plan(term)),
  )
  scope.windows = windows
  const columns = keyColumnsOf(keys).map((key) => {
    const order = orderClause[key.at - partitionClause.length]?.SortBy
    return order === undefined ? key : { ...key, order }
  })
  const [byPartition, byAll] = [
    rowOrder(columns.slice(0, partitionClause.length)),
    rowOrder(columns),
  ]
  const name = String(windows.list.push({ ...computation, keys, byPartition, byAll }) - 1)
  return immediate(computation.type, ({ rows }) => valueAt(rows[windows.slot]?.columns ?? {}, name))
}

interface Match {
  readonly rows: readonly Row[]
  readonly values: Datum[]
}

/** Splits sorted items where they differ. */
const runsOf = <Item extends { readonly keys: Values }>(
  items: readonly Item[],
  order: WindowCall['byAll'],
): Item[][] => {
  const runs: Item[][] = []
  for (const [at, item] of items.entries()) {
    if (at === 0 || order((items[at - 1] as Item).keys, item.keys) !== 0) runs.push([])
    runs.at(-1)?.push(item)
  }
  return runs
}

/** Adds the value of one function to each match, and returns them in its order. */
function* compute(
  evaluation: Evaluation,
  call: WindowCall,
  matches: readonly Match[],
): Execution<Match[]> {
  const items = []
  for (const match of matches) {
    restoreRows(evaluation, match.rows)
    const keys = yield* valuesOf(evaluation, call.keys)
    items.push({ match, keys, inputs: yield* valuesOf(evaluation, call.inputs) })
  }
  items.sort((left, right) => call.byAll(left.keys, right.keys))
  for (const partition of runsOf(items, call.byPartition)) {
    const rows = partition.map(({ inputs }) => inputs)
    let at = 0
    for (const [before, peers] of runsOf(partition, call.byAll).entries()) {
      const shared = { firstPeer: at, lastPeer: at + peers.length - 1, groups: before + 1 }
      for (const { match } of peers)
        match.values.push(call.valueAt(rows, { ...shared, at: at++ }, evaluation))
    }
  }
  return items.map(({ match }) => match)
}

/** Reads all matches, and then visits them with the values of the window functions. */
export const windowed = (
  input: Pick<Join, 'each'>,
  { slot, list }: Windows,
): Pick<Join, 'each'> => {
  if (list.length === 0) return input
  const columns = list.map((_, at) => ({ name: String(at) }))
  return {
    *each(evaluation: Evaluation, visit: Visit) {
      let matches: Match[] = []
      yield* input.each(evaluation, function* () {
        matches.push({ rows: [...evaluation.rows], values: [] })
        return true
      })
      for (const call of list) matches = yield* compute(evaluation, call, matches)
      for (const { rows, values } of matches) {
        restoreRows(evaluation, rows)
        evaluation.rows[slot] = { columns: columnsFrom(columns, values) }
        if (!(yield* visit())) return false
      }
      return true
    },
  }
}
