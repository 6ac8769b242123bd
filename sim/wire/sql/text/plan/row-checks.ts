/** What happens to a row between its triggers and its write: generated columns, NOT NULL, CHECK, and the gaps that the change meets. */

import type { Columns } from '../../../../services/sql/values.ts'
import type { Running } from '../backend.ts'
import { columnsIn, gapAmong, indexedColumns, inheritedGap } from '../define/stored-terms.ts'
import { raise } from '../errors.ts'
import { allNamed } from '../storage/catalog.ts'
import type { Check, ForeignKey, TableDefinition, UniqueIndex } from '../storage/catalog.ts'
import { keysTo, ownKeys } from '../storage/constraints.ts'
import { refuseTable, unknownValues } from '../storage/gaps.ts'
import type { Gap } from '../storage/gaps.ts'
import type { Term } from '../syntax/tree.ts'
import { generatedValue, rowCondition, rowFunction } from './row-functions.ts'
import { columnsFrom, valueAt } from './scope.ts'
import type { Planner } from './scope.ts'
import { calledName, hasPart } from './terms.ts'

/** A gap that affects a row when one of some columns gets a value. */
interface RowGap {
  readonly gap: Gap | undefined
  /** Undefined for any change. */
  readonly columns: readonly string[] | undefined
  /** It ignores a row in which one of these is NULL. */
  readonly needs?: readonly string[]
  /** Whether it only accepts or rejects this row. A real server has accepted the rows of migrations. */
  readonly onlyTests?: (row: Columns) => boolean
}

export const gapOfIndex = (table: TableDefinition, index: UniqueIndex): Gap | undefined =>
  index.gap ?? gapAmong(table, indexedColumns(table, index))

const gapOfCheck = (table: TableDefinition, { gap, term }: Check): Gap | undefined =>
  gap ?? inheritedGap(table, term)

/** Such a function may read other rows. */
const callsOwnFunction = (running: Running, term: Term): boolean =>
  allNamed(running).some(
    ({ kind, name }) =>
      kind === 'function' &&
      hasPart(term, (part) =>
        'Unread' in part
          ? part.Unread.names.includes(name)
          : 'FuncCall' in part && calledName(part.FuncCall) === name,
      ),
  )

const ofKey = (
  table: TableDefinition,
  { gap }: ForeignKey,
  columns: readonly string[],
): RowGap => ({
  gap: gap ?? gapAmong(table, columns),
  columns,
  needs: gap ? [] : columns,
})

const gapsOfNewRows = (running: Running, table: TableDefinition): readonly RowGap[] => [
  ...table.columns.flatMap(({ name, gap, mayBeDomain, generatedAs, defaultGap }) => [
    {
      gap: mayBeDomain && gap,
      columns: [name],
      onlyTests: (row: Columns) => Object.hasOwn(row, name),
    },
    {
      gap: generatedAs && defaultGap,
      columns: generatedAs && columnsIn(table, generatedAs),
      onlyTests: () => true,
    },
  ]),
  ...table.checks.map((check) => {
    const gap = gapOfCheck(table, check)
    const mayFailAgain =
      gap && (check.isUnchecked === true || callsOwnFunction(running, check.term))
    return {
      gap,
      columns: mayFailAgain ? undefined : columnsIn(table, check.term),
      onlyTests: () => true,
    }
  }),
  ...table.uniques.map((index) => ({
    gap: gapOfIndex(table, index),
    columns: indexedColumns(table, index),
    needs: index.nullsAreEqual ? [] : index.columns,
  })),
  ...ownKeys(table).map((key) => ofKey(table, key, key.columns)),
]

/** The function ends the run if a gap affects `row`. `other` is the same row before or after the change, if it exists then. */
const planGaps = (table: TableDefinition, all: readonly RowGap[]) => {
  const gaps = all.filter(({ gap }) => gap)
  const unknown = table.columns.flatMap((column) => (unknownValues(column) ? column.name : []))
  return (row: Columns, other: Columns | undefined, isMigration = false): void => {
    const isNull = (name: string): boolean => !unknown.includes(name) && !Object.hasOwn(row, name)
    const differs = (name: string): boolean => unknown.includes(name) || row[name] !== other?.[name]
    for (const { gap, columns, needs = [], onlyTests } of gaps) {
      if (isMigration && onlyTests?.(row)) continue
      const isTouched = other === undefined || (columns?.some(differs) ?? true)
      if (isTouched && !needs.some(isNull)) refuseTable(table, gap as Gap)
    }
  }
}

export const planRowChecks = (planner: Planner, table: TableDefinition) => {
  const checkNew = planGaps(table, gapsOfNewRows(planner.running as Running, table))
  const checkOld = planGaps(
    table,
    keysTo(table).map((key) => ofKey(table, key, key.parentColumns)),
  )
  const generated = table.columns.map((column) =>
    column.generatedAs && !column.defaultGap
      ? rowFunction(planner, table, (scope) => generatedValue(scope, column))
      : undefined,
  )
  const checks = table.checks
    .filter((check) => !gapOfCheck(table, check))
    .map(({ name, term }) => ({ name, test: rowCondition(planner, table, term) }))
  const names = { table: table.name }

  const completed = (running: Running, old: Columns | undefined, row: Columns): Columns =>
    columnsFrom(
      table.columns,
      table.columns.map(({ name, generatedAs }, at) => {
        const compute = generated[at]
        return compute ? compute(running, row) : valueAt(generatedAs ? (old ?? {}) : row, name)
      }),
    )
  const hasGenerated = table.columns.some(({ generatedAs }) => generatedAs)

  return {
    checkDeletion: (old: Columns): void => checkOld(old, undefined),
    /** Returns the row as it will be written. */
    checked(running: Running, old: Columns | undefined, proposed: Columns): Columns {
      const row = hasGenerated ? completed(running, old, proposed) : proposed
      checkNew(row, old, running.backend.loading?.file !== undefined)
      if (old !== undefined) checkOld(old, row)
      for (const { name, isRequired, valuesGap, generatedAs, defaultGap } of table.columns) {
        if (generatedAs && defaultGap) continue
        if (!isRequired || Object.hasOwn(row, name) || (valuesGap && old)) continue
        raise(
          '23502',
          `null value in column "${name}" of relation "${table.name}" violates not-null constraint`,
          { ...names, column: name },
        )
      }
      for (const { name, test } of checks) {
        if (test(running, row) !== 0) continue
        raise('23514', `new row for relation "${table.name}" violates check constraint "${name}"`, {
          ...names,
          constraint: name,
        })
      }
      return row
    },
  }
}
