/** The table that a statement changes: the defaults of its columns, its constraints, and RETURNING. */

import { tableOf } from '../../memory.ts'
import { MODE } from '../../named-locks.ts'
import type { Columns } from '../../values.ts'
import type { Execution } from '../../waits.ts'
import type { Running } from '../backend.ts'
import { raise, unmodelled } from '../errors.ts'
import type { Column, TableDefinition } from '../storage/catalog.ts'
import { writeRow } from '../storage/heap.ts'
import type { StoredRow } from '../storage/heap.ts'
import { addEntries, entriesOf, entryFor, findConflict, keyText } from '../storage/indexes.ts'
import type { UsableIndex } from '../storage/indexes.ts'
import { nextNumber } from '../storage/sequences.ts'
import { noteWrite } from '../storage/serializable.ts'
import type { Assignment, Modification, Term } from '../syntax/tree.ts'
import type { Datum } from '../values/types.ts'
import { argumentOf, assigned, constant, immediate, typed } from './coerce.ts'
import { planIn } from './expressions.ts'
import { planOutputs } from './outputs.ts'
import { columnsFrom, Scope, valueAt, valuesOf } from './scope.ts'
import type { Evaluation, Planned, Planner, Range, ResultColumn } from './scope.ts'
import { rowOf, useTable } from './sources.ts'

/** Plans a condition of a CHECK or of a partial index, which looks only at one row. */
export const rowCondition = (planner: Planner, { name, columns }: TableDefinition, term: Term) => {
  const scope = new Scope(planner)
  const { slot } = scope.addRange({ name, columns })
  const condition = argumentOf('CHECK', planIn(scope, 'check constraints', term), 'bool')
  return (running: Running, row: Columns): Datum => {
    const rows = Object.assign([], { [slot]: { columns: row } })
    const evaluation = {
      running,
      rows,
      parameters: [],
      tables: new Map(),
      results: new Map(),
      written: new Set<string>(),
    }
    const { done, value } = condition.get(evaluation).next()
    return done === true ? value : unmodelled('a constraint that waits')
  }
}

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
  private readonly scope: Scope
  private readonly checks
  private readonly conditions
  private returning: readonly Planned[] | undefined

  constructor(scope: Scope, { relation }: Modification, command: string) {
    const { planner } = scope
    planner.writes ??= command
    this.scope = scope
    this.range = useTable(scope, relation, MODE.rowExclusive, command !== 'INSERT')
    const table = (this.table = this.range.table)
    this.checks = table.checks.map(({ name, term }) => ({
      name,
      test: rowCondition(planner, table, term),
    }))
    this.conditions = table.uniques.map(({ where }) => where && rowCondition(planner, table, where))
  }

  indexes(running: Running): readonly UsableIndex[] {
    return this.table.uniques.map((index, at) => {
      const condition = this.conditions[at]
      return {
        ...index,
        covers: (columns) => condition === undefined || condition(running, columns) === 1,
      }
    })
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

  /** Plans RETURNING, and returns its columns. */
  planReturning({ returningClause }: Modification): readonly ResultColumn[] | undefined {
    this.scope.aggregates = 'RETURNING'
    const outputs = returningClause && planOutputs(this.scope, returningClause.exprs)
    const values = (this.returning = outputs?.map(({ value }) => typed(value)))
    return outputs?.map(({ name }, at) => ({ name, type: values?.[at]?.type ?? 'text' }))
  }

  /** What RETURNING gives for the current row. */
  returned(evaluation: Evaluation): Execution<Datum[]> {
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

  /** Writes a new row, or a new version of a locked one, unless a unique index has its values. It becomes the current row. */
  *write(
    evaluation: Evaluation,
    key: string,
    before: StoredRow | undefined,
    columns: Columns,
  ): Execution<void> {
    const { running, rows, written } = evaluation
    const { table } = this
    const stored = tableOf(running.state, table.id)
    const old = before?.version.columns
    const changed = this.indexes(running).filter(
      (index) =>
        old === undefined ||
        entryFor(index, old) !== entryFor(index, columns) ||
        index.covers(old) !== index.covers(columns),
    )
    const change = { table: stored, key, isIndexed: changed.length > 0 }
    noteWrite(running, change)
    const entries = entriesOf(stored, table)
    const version = writeRow(running, table, key, before?.version, columns)
    // While it waits at one index, other sessions already find it in those before.
    for (const index of changed) {
      const conflict = yield* findConflict(running, table, [index], key, columns)
      // Another transaction may have committed during the wait. A failure to serialize goes before a duplicate.
      noteWrite(running, change)
      if (conflict !== undefined) {
        const { name } = index
        const detail = `${keyText(table, index, columns)} already exists.`
        raise('23505', `duplicate key value violates unique constraint "${name}"`, {
          detail,
          table: table.name,
          constraint: name,
        })
      }
      addEntries(entries, [index], key, columns)
    }
    written.add(`${table.id} ${key}`)
    rows[this.range.slot] = rowOf({ key, version })
  }
}
