/** The columns in the expressions that the catalog keeps. */

import type { TableDefinition, UniqueIndex } from '../storage/catalog.ts'
import { unknownValues } from '../storage/gaps.ts'
import type { Gap } from '../storage/gaps.ts'
import { wordsOf } from '../syntax/nodes.ts'
import type { Term, Terms } from '../syntax/tree.ts'

export const columnTerm = (name: string): Term => ({ ColumnRef: { fields: wordsOf(name) } })

/** A copy of anything that contains expressions, in which columns have other names, and none has that of its table. OLD and NEW stay. */
export const mapColumns = <Holder>(
  holder: Holder,
  rename: (name: string) => string = String,
): Holder =>
  JSON.parse(JSON.stringify(holder), (key, node: Terms['ColumnRef'] & Terms['Unread']) => {
    if (key === 'Unread') return { ...node, names: node.names.map(rename) }
    const last = key === 'ColumnRef' ? node.fields.at(-1) : undefined
    if (!last || !('String' in last)) return node
    const row = node.fields
      .slice(0, -1)
      .filter((field) => 'String' in field && ['old', 'new'].includes(field.String.sval))
    return { fields: [...row, ...wordsOf(rename(last.String.sval))] }
  }) as Holder

/** The columns of a table that some expressions use. */
export const columnsIn = ({ columns }: TableDefinition, holder: object): string[] => {
  const used = new Set<string>()
  mapColumns(holder, (name) => {
    used.add(name)
    return name
  })
  return columns.map(({ name }) => name).filter((name) => used.has(name))
}

/** The columns that an index uses. */
export const indexedColumns = (table: TableDefinition, index: UniqueIndex): string[] => [
  ...index.columns,
  ...columnsIn(table, [index.terms, index.where]),
]

/** The gap of a column whose type or values are unknown. */
export const gapAmong = ({ columns }: TableDefinition, names: readonly string[]): Gap | undefined =>
  columns
    .filter(({ name }) => names.includes(name))
    .map((column) => unknownValues(column) ?? column.gap)
    .find(Boolean)

/** Expressions cannot be evaluated if one of their columns has a gap. */
export const inheritedGap = (table: TableDefinition, holder: object): Gap | undefined =>
  gapAmong(table, columnsIn(table, holder))
