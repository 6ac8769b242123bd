/** Reads the rows of a table: by a unique index if the conditions give all its columns, and otherwise by a scan. */

// PostgreSQL does the same for a table without statistics. The choice also decides what SERIALIZABLE counts as read.

import { tableOf } from '../../../../services/sql/memory.ts'
import type { Columns } from '../../../../services/sql/values.ts'
import type { Execution } from '../../../../services/sql/waits.ts'
import type { TableDefinition, UniqueIndex } from '../storage/catalog.ts'
import { entriesOf, entryFor, isPlainKey } from '../storage/indexes.ts'
import { noteRead } from '../storage/serializable.ts'
import type { Subquery, Term } from '../syntax/tree.ts'
import { unpacked } from '../values/arrays.ts'
import { arrayOf, elementOf } from '../values/types.ts'
import type { Datum, Type } from '../values/types.ts'
import { converted, typed } from './coerce.ts'
import { planTerm } from './expressions.ts'
import { once, rowOf, valuesOf } from './scope.ts'
import type { ColumnUse, Evaluation, Planned, Range, ReadRows, Scope } from './scope.ts'
import { columnIn, isVolatile } from './terms.ts'

/** A condition that allows only certain values in a column of a unique index: `id = $1`, `id IN (…)`. */
export interface Demand {
  readonly column: ColumnUse
  /** The ranges from whose rows the values come. */
  readonly needs: readonly Range[]
  values(evaluation: Evaluation): Execution<readonly Datum[]>
}

const STORED_ALIKE: readonly (readonly Type[])[] = [
  ['int2', 'int4', 'int8'],
  ['text', 'varchar'],
]

const isStoredAlike = (one: Type, other: Type): boolean =>
  one === other || STORED_ALIKE.some((types) => types.includes(one) && types.includes(other))

const keyColumnIn = (scope: Scope, term: Term): ColumnUse | undefined => {
  const column = columnIn(scope, term)
  const isKey = column?.range.table?.uniques.some(({ columns }) => columns.includes(column.name))
  return isKey === true ? column : undefined
}

const listDemand = (scope: Scope, side: Term, terms: readonly Term[]): readonly Demand[] => {
  const column = keyColumnIn(scope, side)
  if (column === undefined || terms.some(isVolatile)) return []
  const [given, needs] = scope.withRangesUsed(() => terms.map((term) => planTerm(scope, term)))
  // A literal takes the type of the others in its list.
  if (
    given.length > 1 &&
    given.some(({ as }) => as) &&
    given.some(({ as, type }) => !as && type !== column.type)
  )
    return []
  const asKey = (value: Planned): Planned | undefined =>
    isStoredAlike(value.type, column.type) ? value : converted(value, column.type, 'implicit')
  const values = given.flatMap((value) => asKey(value) ?? [])
  if (values.length < given.length) return []
  return [{ column, needs, values: (evaluation) => valuesOf(evaluation, values) }]
}

const arrayDemand = (scope: Scope, side: Term, term: Term): readonly Demand[] => {
  const column = keyColumnIn(scope, side)
  if (column === undefined || isVolatile(term)) return []
  const [array, needs] = scope.withRangesUsed(() =>
    typed(planTerm(scope, term), arrayOf(column.type)),
  )
  function* values(evaluation: Evaluation): Execution<readonly Datum[]> {
    const packed = yield* array.get(evaluation)
    return packed === null ? [] : unpacked(packed)
  }
  return isStoredAlike(elementOf(array.type) as Type, column.type)
    ? [{ column, needs, values }]
    : []
}

const queryDemand = (scope: Scope, tree: Subquery): readonly Demand[] => {
  if (tree.subLinkType !== 'ANY_SUBLINK' || (tree.operName?.[0]?.String.sval ?? '=') !== '=')
    return []
  const [column, subquery] = [keyColumnIn(scope, tree.testexpr), scope.planner.subqueries.get(tree)]
  if (column === undefined || subquery?.isCorrelated !== false) return []
  const { query } = subquery
  function* values(evaluation: Evaluation): Execution<readonly Datum[]> {
    return (yield* once(evaluation, query)).rows.flat()
  }
  return query.columns?.every(({ type }) => isStoredAlike(type, column.type))
    ? [{ column, needs: [], values }]
    : []
}

/** What a condition demands. It must have been planned, so that its parameters have their types. */
export const demandsIn = (scope: Scope, term: Term): readonly Demand[] => {
  if ('SubLink' in term) return queryDemand(scope, term.SubLink)
  if (!('A_Expr' in term) || term.A_Expr.name[0]?.String.sval !== '=') return []
  const { kind, lexpr, rexpr } = term.A_Expr
  if (kind === 'AEXPR_OP_ANY') return arrayDemand(scope, lexpr, rexpr)
  if (kind === 'AEXPR_IN') return listDemand(scope, lexpr, rexpr.List.items)
  if (kind !== 'AEXPR_OP' || lexpr === undefined) return []
  return [...listDemand(scope, lexpr, [rexpr]), ...listDemand(scope, rexpr, [lexpr])]
}

const byIndex = (
  table: TableDefinition,
  index: UniqueIndex,
  demands: readonly Demand[],
): ReadRows =>
  function* (evaluation) {
    let wanted: readonly Columns[] = [{}]
    for (const demand of demands) {
      const values = (yield* demand.values(evaluation)).filter((value) => value !== null)
      wanted = wanted.flatMap((key) =>
        values.map((value) => ({ ...key, [demand.column.name]: value })),
      )
    }
    const { running, visibility } = evaluation
    const stored = tableOf(running.state, table.id)
    const entries = new Set(wanted.map((key) => entryFor(table, index, key)))
    const keys = [...entries].flatMap(
      (entry) => entriesOf(stored, table).get(entry as string) ?? [],
    )
    noteRead(running, stored, keys)
    // In the order of the table, as with a bitmap scan. So the order of an IN does not cause deadlocks.
    return visibility
      .among(table, keys)
      .filter(({ version }) => entries.has(entryFor(table, index, version.columns)))
      .sort((one, other) => (one.version.header?.tuple ?? 0) - (other.version.header?.tuple ?? 0))
      .map(rowOf)
  }

/** Finds the rows of a range by an index; undefined if the demands fit none. */
export const lookupIn = (range: Range, demands: readonly Demand[]): ReadRows | undefined => {
  const { table } = range
  if (table === undefined) return undefined
  for (const index of table.uniques.filter(isPlainKey)) {
    const given = index.columns.flatMap(
      (name) => demands.find(({ column }) => column.range === range && column.name === name) ?? [],
    )
    if (given.length === index.columns.length) return byIndex(table, index, given)
  }
  return undefined
}

export const scanOf = (table: TableDefinition): ReadRows =>
  function* ({ running, visibility }) {
    noteRead(running, tableOf(running.state, table.id), undefined)
    return visibility.all(table).map(rowOf)
  }
