/** The table that a statement changes: the defaults of its columns, its constraints, and RETURNING. */

import { tableOf } from '../../memory.ts'
import { MODE } from '../../named-locks.ts'
import type { Columns } from '../../values.ts'
import type { Execution } from '../../waits.ts'
import type { Running } from '../backend.ts'
import { raise } from '../errors.ts'
import type { Column, TableDefinition } from '../storage/catalog.ts'
import { deleteRow, markLocked, writeRow } from '../storage/heap.ts'
import type { StoredRow } from '../storage/heap.ts'
import {
  addEntries,
  entriesOf,
  entryFor,
  findConflict,
  isPlainKey,
  keyText,
} from '../storage/indexes.ts'
import type { UsableIndex } from '../storage/indexes.ts'
import { nextNumber } from '../storage/sequences.ts'
import { noteWrite } from '../storage/serializable.ts'
import type { Assignment, Modification } from '../syntax/tree.ts'
import type { Datum } from '../values/types.ts'
import { assigned, constant, immediate, typed } from './coerce.ts'
import { planIn } from './expressions.ts'
import { planOutputs } from './outputs.ts'
import { planIndex, rowCondition } from './row-functions.ts'
import { columnsFrom, columnsOf, NO_ROW, rowOf, Scope, valueAt, valuesOf } from './scope.ts'
import type { ColumnUse, Evaluation, Planned, Planner, Range, ResultColumn } from './scope.ts'
import { useTable } from './sources.ts'

export const defaultOf = (planner: Planner, column: Column): Planned => {
  const { sequence, byDefault, type } = column
  if (sequence !== undefined)
    return assigned(
      immediate('int8', ({ running }) => nextNumber(running, sequence)),
      column,
    )
  if (byDefault === undefined) return constant(type, null)
  return assigned(
    planIn(new Scope(planner), 'DEFAULT expressions', byDefault),
    column,
    'default expression',
  )
}

export class Target {
  readonly range: Range & { readonly table: TableDefinition }
  readonly table: TableDefinition
  /** The columns to which a foreign key could refer. */
  readonly keyColumns: readonly string[]
  private readonly scope: Scope
  private readonly checks
  private readonly plannedIndexes
  private returning: readonly Planned[] | undefined
  /** `old` and `new` of RETURNING. */
  private versions: readonly Range[] = []

  constructor(scope: Scope, { relation }: Modification, command: string) {
    const { planner } = scope
    planner.writes ??= command
    this.scope = scope
    this.range = useTable(scope, relation, MODE.rowExclusive)
    const table = (this.table = this.range.table)
    this.keyColumns = table.uniques.filter(isPlainKey).flatMap(({ columns }) => columns)
    this.checks = table.checks.map(({ name, term }) => ({
      name,
      test: rowCondition(planner, table, term),
    }))
    this.plannedIndexes = table.uniques.map((index) => planIndex(planner, table, index))
  }

  indexes(running: Running): readonly UsableIndex[] {
    return this.plannedIndexes.map((usable) => usable(running))
  }

  column(name: string): Column {
    const { columns, name: table } = this.table
    return (
      columns.find((each) => each.name === name) ??
      raise('42703', `column "${name}" of relation "${table}" does not exist`)
    )
  }

  /** Plans SET. Its function returns the new values of the current row. */
  assignments(list: readonly Assignment[]): (evaluation: Evaluation) => Execution<Columns> {
    const { scope, table, range } = this
    const values = list.map(({ ResTarget: { val } }) =>
      'SetToDefault' in val ? undefined : planIn(scope, 'UPDATE', val),
    )
    const set = new Map<string, Planned>()
    for (const [
      at,
      {
        ResTarget: { name },
      },
    ] of list.entries()) {
      const [column, value] = [this.column(name), values[at]]
      if (set.has(name)) raise('42601', `multiple assignments to same column "${name}"`)
      if (value !== undefined && column.isGenerated)
        raise('428C9', `column "${name}" can only be updated to DEFAULT`)
      set.set(
        name,
        value === undefined ? defaultOf(scope.planner, column) : assigned(value, column),
      )
    }
    const all = table.columns.map(
      ({ name, type }) =>
        set.get(name) ??
        immediate(type, ({ rows }) => valueAt(rows[range.slot]?.columns ?? {}, name)),
    )
    return function* (evaluation) {
      return columnsFrom(table.columns, yield* valuesOf(evaluation, all))
    }
  }

  /** Plans RETURNING, and returns its columns. `others` are those of FROM. */
  planReturning(
    { returningClause }: Modification,
    others: readonly ColumnUse[] = [],
  ): readonly ResultColumn[] | undefined {
    if (returningClause === undefined) return undefined
    const { scope, range, table } = this
    scope.aggregates = 'RETURNING'
    const outputs = scope.seeingOnly(scope.ranges, () => {
      this.versions = ['old', 'new']
        .filter((name) => !scope.ranges.some((each) => each.name === name))
        .map((name) => scope.addRange({ name, columns: table.columns }))
      scope.qualifiedOnly.push(...this.versions.flatMap(columnsOf))
      return planOutputs(scope, returningClause.exprs, [...columnsOf(range), ...others])
    })
    const values = (this.returning = outputs.map(({ value }) => typed(value)))
    return outputs.map(({ name }, at) => ({ name, type: (values[at] as Planned).type }))
  }

  /** What RETURNING gives for the row that was just changed. */
  returned(evaluation: Evaluation): Execution<Datum[]> {
    const change = evaluation.changes.at(-1)
    for (const { name, slot } of this.versions) {
      const row = name === 'old' ? change?.before : change?.after
      evaluation.rows[slot] = row === undefined ? NO_ROW : rowOf(row)
    }
    return valuesOf(evaluation, this.returning ?? [])
  }

  /** Checks NOT NULL and CHECK. */
  check(running: Running, columns: Columns): Columns {
    const table = this.table.name
    for (const { name, isRequired } of this.table.columns) {
      if (!isRequired || Object.hasOwn(columns, name)) continue
      raise(
        '23502',
        `null value in column "${name}" of relation "${table}" violates not-null constraint`,
        { table, column: name },
      )
    }
    for (const { name, test } of this.checks) {
      if (test(running, columns) !== 0) continue
      raise('23514', `new row for relation "${table}" violates check constraint "${name}"`, {
        table,
        constraint: name,
      })
    }
    return columns
  }

  raiseDuplicate(index: UsableIndex, columns: Columns): never {
    const { table } = this
    return raise('23505', `duplicate key value violates unique constraint "${index.name}"`, {
      detail: `${keyText(table, index, columns)} already exists.`,
      table: table.name,
      constraint: index.name,
    })
  }

  /** Whether a transaction has locked this version without changing it. */
  isLocked({ running }: Evaluation, { key, version }: StoredRow): boolean {
    const { locks, lockers } = tableOf(running.state, this.table.id)
    return locks.has(key) && lockers.has(version.header?.tuple ?? 0)
  }

  /** Deletes a row that is locked. */
  delete({ running, changes }: Evaluation, row: StoredRow): void {
    const { table } = this
    noteWrite(running, { table: tableOf(running.state, table.id), key: row.key, isIndexed: false })
    deleteRow(running, table, row)
    changes.push({ table, before: row, after: undefined })
  }

  /**
   * Writes a new row, or a new version of a locked one, unless a unique index has its values. It becomes the current row. `wasLocked`: the
   * new version inherits a lock, which is why `xmax = 0` tells an insert from the update of an upsert.
   */
  *write(
    evaluation: Evaluation,
    key: string,
    before: StoredRow | undefined,
    columns: Columns,
    wasLocked = false,
  ): Execution<void> {
    const { running, rows, changes } = evaluation
    const { table } = this
    const stored = tableOf(running.state, table.id)
    const old = before?.version.columns
    const changed = this.indexes(running).filter(
      (index) =>
        old === undefined ||
        entryFor(table, index, old) !== entryFor(table, index, columns) ||
        index.covers(old) !== index.covers(columns),
    )
    const change = { table: stored, key, isIndexed: changed.length > 0 }
    noteWrite(running, change)
    // Indexes that were built later would have the row at once.
    entriesOf(stored, table, changed)
    const version = writeRow(running, table, key, before?.version, columns)
    if (wasLocked) markLocked(running, stored, version)
    // While it waits at one index, other sessions already find it in those before.
    for (const index of changed) {
      const conflict = yield* findConflict(running, table, [index], key, columns)
      // Another transaction may have committed during the wait. A failure to serialize goes before a duplicate.
      noteWrite(running, change)
      if (conflict !== undefined) this.raiseDuplicate(index, columns)
      addEntries(stored, table, [index], key, columns)
    }
    changes.push({ table, before, after: { key, version } })
    rows[this.range.slot] = rowOf({ key, version })
  }
}
