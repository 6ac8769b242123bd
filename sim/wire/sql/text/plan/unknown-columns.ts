/** Limits the use of a column whose type or values are not modelled to what does not depend on them. */

import { unmodelled } from '../errors.ts'
import type { SqlError } from '../errors.ts'
import type { Column } from '../storage/catalog.ts'
import { refuseTable, unknownValues } from '../storage/gaps.ts'
import { immediate, mapped } from './coerce.ts'
import type { Planned, Planner, Range } from './scope.ts'

/** `opaque`: only tested for NULL, or copied to a column of such a type. Otherwise it is an output with this name. */
export type Passage = 'opaque' | { readonly output: string }

/** Returns the value of a column for one use. Without `passage`, that is in an expression. */
export const usable = (
  { uses, unknownOutputs }: Planner,
  range: Range,
  name: string,
  value: Planned,
  passage?: Passage,
): Planned => {
  const column = range.columns.find((each) => each.name === name) as Column | undefined
  const ofValues = column && unknownValues(column)
  const gap = ofValues ?? column?.gap
  const table = gap && uses.find((use) => use.table.columns === range.columns)?.table
  const ofQuery = range.table || value.type !== 'text' ? undefined : unknownOutputs.get(name)
  const refuse = gap ? () => (table ? refuseTable(table, gap) : unmodelled(gap.what)) : ofQuery
  if (refuse === undefined) return value
  if (passage === undefined) return refuse()
  if (passage !== 'opaque' && (!gap || column?.gap)) unknownOutputs.set(passage.output, refuse)
  if (ofValues) return immediate(value.type, refuse)
  if (passage === 'opaque') return value
  // ORMs select all columns. NULL is the same in every type, but any other value has its own text.
  return mapped(value, value.type, refuse)
}

/** Such an output counts as text, so an error about types may be one that the real server does not have. */
export const checkTypeError = ({ unknownOutputs }: Planner, { code }: SqlError): void => {
  if (['42804', '42846', '42883'].includes(code))
    for (const refuse of unknownOutputs.values()) refuse()
}
