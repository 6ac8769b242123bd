/** What planning and execution share: the names that a part of a statement can see, and the rows that they stand for. */

import type { Columns, Value } from '../../../../services/sql/values.ts'
import type { Execution } from '../../../../services/sql/waits.ts'
import type { Running } from '../backend.ts'
import { raise, unmodelled } from '../errors.ts'
import type { TableDefinition, TableName } from '../storage/catalog.ts'
import type { StoredRow } from '../storage/heap.ts'
import { SYSTEM_COLUMNS } from '../storage/transaction-ids.ts'
import type { Visibility } from '../storage/visibility.ts'
import type { DataStatement, Subquery } from '../syntax/tree.ts'
import type { Datum, Type } from '../values/types.ts'
import type { Windows } from './windows.ts'

export interface Row {
  readonly columns: Columns
  /** Missing for a row that a query has computed. */
  readonly stored?: StoredRow
}

/** All its columns are NULL. */
export const NO_ROW: Row = { columns: {} }

export const rowOf = (stored: StoredRow): Row => ({ columns: stored.version.columns, stored })

export type ReadRows = (evaluation: Evaluation) => Execution<readonly Row[]>

/** A row that a statement has inserted, updated or deleted. */
export interface RowChange {
  readonly table: TableDefinition
  readonly before: StoredRow | undefined
  readonly after: StoredRow | undefined
}

/** One execution of a plan. */
export interface Evaluation {
  readonly running: Running
  readonly parameters: readonly Datum[]
  /** The current row of each range, by its slot. */
  readonly rows: Row[]
  readonly visibility: Visibility
  /** The results of the queries that are executed only once. */
  readonly results: Map<QueryPlan, Result>
  readonly changes: RowChange[]
}

/** A planned expression. Any of them may wait: for an advisory lock, or for a row in a subquery. */
export interface Planned {
  readonly type: Type
  get(evaluation: Evaluation): Execution<Datum>
  /** Gives a type to a literal or parameter of the type `unknown`. */
  readonly as?: (type: Type) => Planned
}

export interface Result {
  readonly rows: readonly (readonly Datum[])[]
}

export interface ResultColumn {
  readonly name: string
  readonly type: Type
}

/** Gets the values of a row. */
export type RowCheck = (values: readonly Datum[]) => Execution<boolean>

/** A query that must not run further than its reader needs. */
export interface LockingQuery {
  /** Whether it has LIMIT or OFFSET, groups rows, or calls a function that locks. No condition is then moved into it. */
  readonly isFenced: boolean
  /** Whether it has both LIMIT and a locking clause of its own. */
  readonly limitsLocks: boolean
  /** Visits its rows while `visit` returns true. A row that `admits` refuses is not locked. */
  each(evaluation: Evaluation, visit: RowCheck, admits?: RowCheck): Execution<void>
}

/** A planned SELECT, INSERT, UPDATE or DELETE. */
export interface QueryPlan {
  /** Undefined if it returns no rows. */
  readonly columns: readonly ResultColumn[] | undefined
  /** A plan that only finds out whether it has a row, and evaluates nothing else. */
  readonly forExists?: QueryPlan | undefined
  /** Set for a SELECT that takes locks. */
  readonly locking?: LockingQuery | undefined
  /** `most`: the caller needs no more rows than this. */
  run(evaluation: Evaluation, most: number): Execution<Result>
}

/** A table or query in FROM. */
export interface Range {
  readonly name: string
  readonly slot: number
  readonly columns: readonly ResultColumn[]
  readonly table?: TableDefinition
  /** Whether the real one has more columns. */
  readonly isPartial?: boolean
  /** Whether it is a function with one value, which its name then stands for. */
  readonly isScalar?: boolean
  readonly isSubquery?: boolean
}

export interface ColumnUse extends ResultColumn {
  readonly range: Range
}

export const columnsOf = (range: Range): readonly ColumnUse[] =>
  range.columns.map(({ name, type }) => ({ range, name, type }))

/** A SELECT within an expression. */
export interface PlannedSubquery {
  readonly query: QueryPlan
  /** The columns that it uses of the level in which it stands. */
  readonly uses: readonly ColumnUse[]
  /** Whether it uses a column of any level around it. */
  readonly isCorrelated: boolean
}

/** A table that a plan depends on, and how it is locked. */
interface TableUse {
  readonly name: TableName
  readonly table: TableDefinition
  readonly mode: number
}

/** The planning of one statement. */
export interface Planner {
  readonly tree: object
  /** Missing afterwards: a plan is kept for later runs, and must not keep this one in memory. */
  running: Running | undefined
  readonly parameters: (Type | undefined)[]
  /** Whether it may have more parameters than are listed. */
  readonly takesParameters: boolean
  readonly uses: TableUse[]
  /** What else the plan depends on: enums, OIDs, the time zone. */
  readonly assumptions: ((running: Running) => boolean)[]
  /** The first command in it that a read-only transaction refuses. */
  writes: string | undefined
  slots: number
  readonly subqueries: Map<Subquery, PlannedSubquery>
  /** For each output whose type is not modelled, what ends the run. */
  readonly unknownOutputs: Map<string, () => never>
  /** Plans a query within the statement. `types` are given to its columns that have none. */
  query(tree: DataStatement, outer: Scope, types?: readonly Type[]): QueryPlan
}

/** An aggregate function in a SELECT. */
export interface Aggregate {
  readonly inputs: readonly Planned[]
  readonly filter: Planned | undefined
  /** Its value, from those of its inputs in each row of a group. */
  over(rows: readonly (readonly Datum[])[], evaluation: Evaluation): Datum
}

/** The aggregates of a SELECT so far, and the slot of their values. */
export interface Aggregates {
  readonly slot: number
  readonly list: Aggregate[]
}

/** One level of a statement. */
export class Scope {
  readonly planner: Planner
  readonly outer: Scope | undefined
  ranges: readonly Range[] = []
  /** The queries of its WITH. */
  readonly named = new Map<string, QueryPlan>()
  /** The name of the current clause, if that allows none. */
  aggregates: Aggregates | string = 'this place'
  /** Set while a clause is planned that allows window functions. */
  windows: Windows | undefined
  /** The columns of its ranges that were used so far. */
  readonly uses: ColumnUse[] = []
  /** The columns that are found only with the name of their range, such as the second of a USING. */
  readonly qualifiedOnly: ColumnUse[] = []
  /** How often it, or a level within it, has used a column of a level around it. */
  outerUses = 0

  constructor(planner: Planner, outer?: Scope) {
    this.planner = planner
    this.outer = outer
  }

  addRange(range: Omit<Range, 'slot'>): Range {
    const other = this.ranges.find(({ name }) => name === range.name)
    if (other !== undefined) {
      if (other.table && range.table && other.table.schema !== range.table.schema)
        unmodelled(`two tables named ${range.name} in one FROM`)
      raise('42712', `table name "${range.name}" specified more than once`)
    }
    const added = { ...range, slot: this.planner.slots++ }
    this.ranges = [...this.ranges, added]
    return added
  }

  queryNamed(name: string): QueryPlan | undefined {
    return this.named.get(name) ?? this.outer?.queryNamed(name)
  }

  /** Plans something, and also returns the ranges of this level that it uses. */
  withRangesUsed<Made>(plan: () => Made): readonly [Made, readonly Range[]] {
    const before = this.uses.length
    return [plan(), this.uses.slice(before).map(({ range }) => range)]
  }

  /** Plans something that sees only some ranges of this level. */
  seeingOnly<Made>(ranges: readonly Range[], plan: () => Made): Made {
    const all = this.ranges
    this.ranges = ranges
    const made = plan()
    this.ranges = all
    return made
  }

  /** The column of this level with a name, if it has one. */
  ownColumn(table: string | undefined, name: string): ColumnUse | undefined {
    const isHidden = (range: Range): boolean =>
      this.qualifiedOnly.some((each) => each.range === range && each.name === name)
    const [ofSystem] = SYSTEM_COLUMNS.get(name) ?? []
    const [found, another] = this.ranges
      .filter((range) => (table === undefined ? !isHidden(range) : range.name === table))
      .flatMap((range) =>
        ofSystem && range.table
          ? { range, name, type: ofSystem }
          : columnsOf(range).filter((each) => each.name === name),
      )
    return another === undefined ? found : raise('42702', `column reference "${name}" is ambiguous`)
  }

  /** The range and the type of a column. */
  find(table: string | undefined, name: string): readonly [Range, Type] {
    const found = this.ownColumn(table, name)
    if (found !== undefined) {
      this.uses.push(found)
      return [found.range, found.type]
    }
    if (
      /^(?:cmin|cmax|tableoid)$/.test(name) ||
      (SYSTEM_COLUMNS.has(name) && /^(?:old|new)$/.test(table ?? ''))
    )
      return unmodelled(`the system column ${name}`)
    const ranges = this.ranges.filter((range) => table === undefined || range.name === table)
    const partial = ranges.find(({ isPartial }) => isPartial)
    if (partial !== undefined) return unmodelled(`the column ${name} of ${partial.name}`)
    if (table !== undefined && ranges.length > 0)
      return raise('42703', `column ${table}.${name} does not exist`)
    if (this.outer !== undefined) {
      this.outerUses++
      return this.outer.find(table, name)
    }
    if (table !== undefined) return this.noRange(table)
    return raise('42703', `column "${name}" does not exist`)
  }

  noRange(table: string): never {
    const isHidden = this.planner.uses.some(({ name }) => name.relname === table)
    return raise(
      '42P01',
      `${isHidden ? 'invalid reference to' : 'missing'} FROM-clause entry for table "${table}"`,
    )
  }
}

/** Executes a query the first time that the statement needs it. */
export function* once(
  evaluation: Evaluation,
  query: QueryPlan,
  most = Infinity,
): Execution<Result> {
  const result = evaluation.results.get(query) ?? (yield* query.run(evaluation, most))
  evaluation.results.set(query, result)
  return result
}

export function* valuesOf(
  evaluation: Evaluation,
  expressions: readonly Planned[],
): Execution<Datum[]> {
  const values: Datum[] = []
  for (const expression of expressions) values.push(yield* expression.get(evaluation))
  return values
}

/** A row with these values. */
export const columnsFrom = (
  columns: readonly { readonly name: string }[],
  values: readonly Datum[],
): Columns =>
  Object.fromEntries(
    columns
      .map(({ name }, at) => [name, values[at] ?? null] as const)
      .filter((entry): entry is [string, Value] => entry[1] !== null),
  )

/** Makes a copy of the current rows current again. `Object.assign` is slow for arrays. */
export const restoreRows = ({ rows }: Evaluation, saved: readonly Row[]): void => {
  for (let slot = 0; slot < saved.length; slot++) rows[slot] = saved[slot] as Row
}

/** The value of a column. A missing one is NULL, whatever objects inherit. */
export const valueAt = (columns: Columns, name: string): Datum =>
  Object.hasOwn(columns, name) ? (columns[name] as Datum) : null
