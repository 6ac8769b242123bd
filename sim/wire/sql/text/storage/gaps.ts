/** What a table has that is not modelled. The table can be defined, but a statement that such a gap can affect ends the run. */

import { Unmodelled } from '../errors.ts'
import type { Column, TableDefinition } from './catalog.ts'

export interface Gap {
  /** Completes "a table with …". */
  readonly what: string
  /** The migration that has caused it. */
  readonly file?: string | undefined
}

/** A gap that belongs to no column, constraint or trigger. */
export interface TableGap extends Gap {
  /** `rows`: its rows are unknown. `shape`: its definition is, too. */
  readonly kind: 'rows' | 'shape' | 'rule' | 'partitions'
  /** Of a rule. */
  readonly name?: string
  /** The outline of the statement that has created a rule or view. */
  readonly outline?: string
  /** Of `shape`: the table is known to have no rows. */
  readonly isEmpty?: boolean
}

export const hasUnknownShape = ({ gaps }: TableDefinition): boolean =>
  gaps.some(({ kind }) => kind === 'shape')

export const unknownRows = ({ gaps }: TableDefinition): Gap | undefined =>
  gaps.find(({ kind, isEmpty }) => kind === 'rows' || (kind === 'shape' && isEmpty !== true))

export const unknownValues = ({ valuesGap, generatedAs, defaultGap }: Column): Gap | undefined =>
  valuesGap ?? (generatedAs && defaultGap)

/** The gap that affects every statement. */
export const wholeGapOf = ({ gaps }: TableDefinition): TableGap | undefined =>
  gaps.find(({ kind }) => kind === 'shape' || kind === 'partitions') ??
  gaps.find(({ kind }) => kind === 'rows')

/** Whether the loader has lost track of a migration, so that a dump of the real database would remove a gap. */
export const needsDump = (table: TableDefinition): boolean => {
  const { isView, gaps, columns, triggers = [] } = table
  const staysInDump = ({ kind, what }: TableGap): boolean =>
    kind !== 'rows' && /PARTITION|INHERIT/.test(what)
  if (isView === true || gaps.some(staysInDump)) return false
  return [
    ...gaps.filter(({ kind }) => kind !== 'rule'),
    ...columns.flatMap(({ valuesGap }) => valuesGap ?? []),
    ...triggers.filter(({ isUncertain }) => isUncertain),
  ].some(({ file }) => file !== undefined)
}

export const gapText = ({ what, file }: Gap): string =>
  file === undefined ? what : `${what} (from ${file})`

export class UnusableTable extends Unmodelled {
  readonly table: TableDefinition
  readonly gap: Gap

  constructor(table: TableDefinition, gap: Gap, advice = '') {
    const { id, isView } = table
    const what = isView ? `the view "${id}"` : `the table "${id}" with ${gap.what}`
    super(gapText({ ...gap, what }), undefined, advice)
    this.table = table
    this.gap = gap
  }
}

export const refuseTable = (table: TableDefinition, gap: Gap): never => {
  throw new UnusableTable(table, gap)
}

/** Whether the stored rows are those that a real server has. */
export const isReadable = (table: TableDefinition): boolean =>
  !hasUnknownShape(table) &&
  !unknownRows(table) &&
  table.columns.every((column) => !column.gap && !unknownValues(column))
