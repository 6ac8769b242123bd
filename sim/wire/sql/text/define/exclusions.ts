/** Adds an exclusion constraint. Any access method counts as having the operators. */

import type { Execution } from '../../../../services/sql/waits.ts'
import type { Running } from '../backend.ts'
import type { TableDefinition, UniqueIndex } from '../storage/catalog.ts'
import type { Constraint } from '../syntax/definition-tree.ts'
import { create } from './entries.ts'
import { newGap } from './find-gaps.ts'
import { addUnique, checkImmutable, indexFrom, labelsOf, termOf } from './indexes.ts'
import { checkConstraintName, freeName, inSchema, namesOf } from './names.ts'
import { indexedColumns } from './stored-terms.ts'

export function* addExclusion(
  running: Running,
  table: TableDefinition,
  { conname, exclusions = [], including, where_clause: where, deferrable }: Constraint,
): Execution<void> {
  const indexParams = exclusions.map(({ List }) => List.items[0])
  const terms = indexParams.map(termOf)
  const name =
    conname ?? freeName(running, table, [...labelsOf(terms), ...namesOf(including)], 'excl')
  checkImmutable(terms, where)
  const index: UniqueIndex = {
    ...indexFrom(running, name, { indexParams, ...(where && { whereClause: where }) }),
    constraint: 'EXCLUDE',
    columns: [],
    terms,
    operators: exclusions.map(({ List }) => namesOf(List.items[1].List.items).at(-1) as string),
    ...(deferrable && { gap: newGap(running, `the deferrable constraint "${name}"`) }),
  }
  const uses = [...indexedColumns(table, index), ...namesOf(including)]
  yield* create(running, { ...inSchema('i', table.schema, name), owner: table.id, uses })
  checkConstraintName(table, name)
  yield* addUnique(running, table, index)
}
