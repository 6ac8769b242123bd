/** The table that a statement changes: the defaults of its columns, its constraints, and RETURNING. */

import { tableOf } from '../../../../services/sql/memory.ts'
import { MODE } from '../../../../services/sql/named-locks.ts'
import type { Columns } from '../../../../services/sql/values.ts'
import type { Execution } from '../../../../services/sql/waits.ts'
import type { Running } from '../backend.ts'
import { findColumn } from '../define/names.ts'
import { indexedColumns } from '../define/stored-terms.ts'
import { raise } from '../errors.ts'
import { passPoint } from '../request-notes.ts'
import type { Column, TableDefinition, TriggerEvent } from '../storage/catalog.ts'
import { refuseTable } from '../storage/gaps.ts'
import { deleteRow, markLocked, writeRow } from '../storage/heap.ts'
import type { StoredRow } from '../storage/heap.ts'
import {
  addEntries,
  entriesOf,
  entryFor,
  findConflict,
  isPlainKey,
  raiseConflict,
} from '../storage/indexes.ts'
import type { UsableIndex } from '../storage/indexes.ts'
import { nextNumber } from '../storage/sequences.ts'
import { noteWrite } from '../storage/serializable.ts'
import type { Assignment, Modification } from '../syntax/tree.ts'
import type { Datum } from '../values/types.ts'
import { assigned, constant, immediate, typed } from './coerce.ts'
import { planIn, planPassed } from './expressions.ts'
import { planOutputs } from './outputs.ts'
import { gapOfIndex, planRowChecks } from './row-checks.ts'
import { planIndex } from './row-functions.ts'
import { columnsFrom, columnsOf, NO_ROW, rowOf, Scope, valueAt, valuesOf } from './scope.ts'
import type { ColumnUse, Evaluation, Planned, Planner, Range, ResultColumn } from './scope.ts'
import { useTable } from './sources.ts'
import { planTriggers } from './triggers.ts'
import type { Fire } from './triggers.ts'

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

interface WriteOptions {
  /** The new version inherits a lock, which is why `xmax = 0` tells an insert from the update of an upsert. */
  readonly wasLocked?: boolean
  /** The indexes whose conflicts ON CONFLICT handles. */
  readonly arbiters?: readonly string[]
}

export class Target {
  readonly range: Range & { readonly table: TableDefinition }
  readonly table: TableDefinition
  /** The columns to which a foreign key could refer. */
  readonly keyColumns: readonly string[]
  private readonly scope: Scope
  private readonly rowChecks
  private readonly indexed: readonly string[]
  private readonly afterTriggers: Partial<Record<TriggerEvent, Fire | undefined>> = {}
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
    this.rowChecks = planRowChecks(planner, table)
    this.plannedIndexes = table.uniques
      .filter((index) => !gapOfIndex(table, index))
      .map((index) => planIndex(planner, table, index))
    this.indexed = table.uniques.flatMap((index) => indexedColumns(table, index))
  }

  indexes(running: Running): readonly UsableIndex[] {
    return this.plannedIndexes.map((usable) => usable(running))
  }

  setsKey(list: readonly Assignment[]): boolean {
    return list.some(({ ResTarget }) => this.keyColumns.includes(ResTarget.name))
  }

  defaultFor(column: Column): Planned {
    const { defaultGap, generatedAs } = column
    if (defaultGap && !generatedAs) refuseTable(this.table, defaultGap)
    return defaultOf(this.scope.planner, column)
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
    const values = list.map(({ ResTarget: { name, val } }) => {
      if ('SetToDefault' in val) return undefined
      const isCopy = 'ColumnRef' in val && findColumn(table, name)?.gap
      return isCopy ? planPassed(scope, val, 'opaque') : planIn(scope, 'UPDATE', val)
    })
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
      set.set(name, value === undefined ? this.defaultFor(column) : assigned(value, column))
    }
    const all = table.columns.map(
      ({ name, type, generatedAs }) =>
        set.get(name) ??
        immediate(type, ({ rows }) =>
          // Triggers see NULL in a generated column.
          generatedAs ? null : valueAt(rows[range.slot]?.columns ?? {}, name),
        ),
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

  /** Plans the triggers and checks of an INSERT or UPDATE. Its function returns the row to write, or undefined if a trigger skips it. */
  planNewRow(event: 'insert' | 'update', list: readonly Assignment[] = []): Fire {
    const { scope, table, rowChecks } = this
    const assigned = list.map(({ ResTarget }) => ResTarget.name)
    const { before, after } = planTriggers(scope.planner, table, event, assigned)
    this.afterTriggers[event] = after
    return function* (evaluation, old, proposed) {
      const row = before ? yield* before(evaluation, old, proposed) : proposed
      return row && rowChecks.checked(evaluation.running, old, row)
    }
  }

  /** Its function deletes a row that is locked; false if a trigger skips it. */
  planDeletion(): (evaluation: Evaluation, row: StoredRow) => Execution<boolean> {
    const { scope, table, rowChecks } = this
    const { before, after } = planTriggers(scope.planner, table, 'delete')
    return function* (evaluation, row) {
      const { running, changes } = evaluation
      const old = row.version.columns
      if (before && !(yield* before(evaluation, old, undefined))) return false
      rowChecks.checkDeletion(old)
      noteWrite(running, {
        table: tableOf(running.state, table.id),
        key: row.key,
        isIndexed: false,
      })
      deleteRow(running, table, row)
      changes.push({ table, before: row, after: undefined })
      if (after) yield* after(evaluation, old, undefined)
      return true
    }
  }

  /** Whether this transaction, or another one, has locked this version without changing it. */
  isLocked({ running }: Evaluation, { key, version }: StoredRow, by: 'own' | 'other'): boolean {
    const { locks, lockers } = tableOf(running.state, this.table.id)
    const isHolder = locks
      .get(key)
      ?.some(({ session }) => (session === running.session) === (by === 'own'))
    return isHolder === true && lockers.has(version.header?.tuple ?? 0)
  }

  /**
   * Writes a new row, or a new version of a locked one, unless a unique index has its values. It becomes the current row.
   */
  *write(
    evaluation: Evaluation,
    key: string,
    before: StoredRow | undefined,
    columns: Columns,
    { wasLocked = false, arbiters = [] }: WriteOptions = {},
  ): Execution<void> {
    const { running, rows, changes } = evaluation
    const { table } = this
    const stored = tableOf(running.state, table.id)
    const old = before?.version.columns
    // An exclusion constraint is checked again after any change that needs new entries in the indexes.
    const changed = this.indexes(running).filter(
      (index) =>
        old === undefined ||
        (index.excludes && this.indexed.some((name) => old[name] !== columns[name])) ||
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
      // An exclusion constraint gets the entry before the check, so two writers can each wait for the other.
      if (index.excludes) {
        addEntries(stored, table, [index], key, columns)
        // ON CONFLICT takes its entry back instead of waiting (execIndexing.c).
        if (!arbiters.includes(index.name)) yield* passPoint(running, 'lock')
      }
      const conflict = yield* findConflict(running, table, [index], key, columns)
      // Another transaction may have committed during the wait. A failure to serialize goes before a duplicate.
      noteWrite(running, change)
      if (conflict !== undefined) raiseConflict(table, index, columns, conflict)
      addEntries(stored, table, [index], key, columns)
    }
    changes.push({ table, before, after: { key, version } })
    rows[this.range.slot] = rowOf({ key, version })
    const after = this.afterTriggers[old ? 'update' : 'insert']
    if (after) yield* after(evaluation, old, columns)
  }
}
