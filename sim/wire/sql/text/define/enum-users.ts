/** Brings tables up to date with a changed enum. PostgreSQL refers to it by OIDs, but here they contain its name and its labels. */

import { MODE } from '../../../../services/sql/named-locks.ts'
import type { Value } from '../../../../services/sql/values.ts'
import type { Execution } from '../../../../services/sql/waits.ts'
import type { Running } from '../backend.ts'
import { unmodelled } from '../errors.ts'
import { valueAt } from '../plan/scope.ts'
import { lockTable } from '../storage/catalog.ts'
import type { TableDefinition } from '../storage/catalog.ts'
import { hasType } from '../storage/named-types.ts'
import type { EnumDefinition } from '../storage/named-types.ts'
import { wordsOf } from '../syntax/nodes.ts'
import type { Terms } from '../syntax/tree.ts'
import { mapElements, packed } from '../values/arrays.ts'
import { arrayOf, elementOf, enumType } from '../values/types.ts'
import { allTables, change, tableAt } from './entries.ts'
import { namesOf } from './names.ts'
import { rewriteRows, withValues } from './stored-rows.ts'
import { columnsIn } from './stored-terms.ts'

/** A copy in which the expressions of one kind are replaced. */
const mapTerms = <Holder, Kind extends keyof Terms>(
  holder: Holder,
  kind: Kind,
  map: (node: Terms[Kind]) => Terms[Kind],
): Holder =>
  JSON.parse(JSON.stringify(holder), (key, node: Terms[Kind]) =>
    key === kind ? map(node) : node,
  ) as Holder

const isCastTo = ({ typeName }: Terms['TypeCast'], type: EnumDefinition): boolean => {
  const [name, schema = type.schema] = namesOf(typeName.names).toReversed()
  return name === type.name && schema === type.schema
}

const columnsWith = ({ columns }: TableDefinition, type: EnumDefinition) =>
  columns.filter((column) => hasType(column, type))

/** Gives columns and casts the new form of the type. */
export function* retype(
  running: Running,
  before: EnumDefinition,
  after: EnumDefinition,
): Execution<void> {
  const [type, names] = [enumType(after), wordsOf(after.schema, after.name)]
  const retyped = (table: TableDefinition): TableDefinition => {
    const columns = table.columns.map((column) =>
      hasType(column, before)
        ? { ...column, type: elementOf(column.type) ? arrayOf(type) : type }
        : column,
    )
    if (after.id === before.id) return { ...table, columns }
    return mapTerms({ ...table, columns }, 'TypeCast', (cast) =>
      isCastTo(cast, before) ? { ...cast, typeName: { ...cast.typeName, names } } : cast,
    )
  }
  const isNamedIn = (table: TableDefinition): boolean =>
    JSON.stringify(table).includes(JSON.stringify({ sval: before.name }))
  for (const table of allTables(running))
    if (columnsWith(table, before).length > 0 || isNamedIn(table))
      yield* change(running, table.id, retyped)
}

/** A literal is taken for a label in the default of a column of the type, in a comparison with one, and in a cast to the type. */
const withLabel = (
  table: TableDefinition,
  type: EnumDefinition,
  former: string,
  label: string,
): TableDefinition => {
  const typed = { ...table, columns: columnsWith(table, type) }
  const isTyped = (holder: object): boolean => columnsIn(typed, holder).length > 0
  const renamed = <Holder>(holder: Holder): Holder =>
    mapTerms(holder, 'A_Const', (literal) =>
      literal.sval?.sval === former ? { sval: { sval: label } } : literal,
    )
  const columns = table.columns.map((each) => (hasType(each, type) ? renamed(each) : each))
  const inCasts = mapTerms({ ...table, columns }, 'TypeCast', (cast) =>
    isCastTo(cast, type) ? renamed(cast) : cast,
  )
  const changed = mapTerms(inCasts, 'A_Expr', (test) =>
    [test.lexpr ?? {}, test.rexpr].some((side) => 'ColumnRef' in side && isTyped(side))
      ? renamed(test)
      : test,
  )
  const users = [
    columnsWith(changed, type),
    [...changed.checks, ...changed.uniques].filter(isTyped),
  ]
  mapTerms(users, 'A_Const', (literal) =>
    literal.sval?.sval?.split(/\s*[{},"]\s*/).includes(former)
      ? unmodelled(
          `RENAME VALUE of a label that an expression of the table ${table.name} may contain`,
        )
      : literal,
  )
  return changed
}

/** Renames a label in expressions and rows. */
export function* relabel(
  running: Running,
  type: EnumDefinition,
  former: string,
  label: string,
): Execution<void> {
  const renamed = (value: Value): Value => (value === former ? label : value)
  for (const table of allTables(running).filter((each) => columnsWith(each, type).length > 0)) {
    // The real server needs no lock, because it changes no row.
    yield* lockTable(running, table, MODE.accessExclusive)
    yield* change(running, table.id, (newest) => withLabel(newest, type, former, label))
    for (const column of columnsWith(tableAt(running, table.id), type)) {
      const rows = withValues(running, table, column.name, (row) => {
        const value = valueAt(row, column.name)
        return (
          value && (elementOf(column.type) ? packed(mapElements(value, renamed)) : renamed(value))
        )
      })
      yield* rewriteRows(running, table, rows)
    }
  }
}
