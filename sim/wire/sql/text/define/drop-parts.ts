/** Drops a column, a constraint or an index of a table. */

import type { Execution } from '../../../../services/sql/waits.ts'
import type { Running } from '../backend.ts'
import { idOf } from '../storage/catalog.ts'
import type { TableDefinition } from '../storage/catalog.ts'
import { constraintsOf, keysTo, ownKeys } from '../storage/constraints.ts'
import type { Alteration } from '../syntax/definition-tree.ts'
import type { Term } from '../syntax/tree.ts'
import { dropNotNull } from './alter-columns.ts'
import { constraintText } from './constraints.ts'
import {
  dependentKeys,
  dependentsOfIndex,
  dependentsOfSequence,
  described,
  dropDependents,
} from './dependents.ts'
import type { Dependent } from './dependents.ts'
import { change, ownedBy, remove, tableAt, without } from './entries.ts'
import { dropKey } from './foreign-keys.ts'
import { columnText, findColumn, reportMissing } from './names.ts'
import { rewriteRows, withValues } from './stored-rows.ts'
import { columnsIn } from './stored-terms.ts'
import { changeTriggers } from './triggers.ts'

/** Removes an index or a sequence of a table. */
export function* removeOwned(
  running: Running,
  table: TableDefinition,
  name: string,
): Execution<void> {
  yield* remove(running, idOf(table.schema, name))
  yield* change(running, table.id, ({ uniques }) => ({ uniques: without(uniques, name) }))
}

export function* dropConstraint(
  running: Running,
  table: TableDefinition,
  { name, missing_ok: mayLack, behavior }: Alteration<'AT_DropConstraint'>,
): Execution<void> {
  const found = constraintsOf(table).find((each) => each.name === name)
  if (found === undefined)
    return reportMissing(running, mayLack, '42704', constraintText(table, name))
  const key = ownKeys(table).find((each) => each.name === name)
  if (key !== undefined) return yield* dropKey(running, key)
  if (found.type === 'NOT NULL')
    return yield* dropNotNull(running, table, { name: found.columns?.[0] as string })
  if (found.type === 'CHECK')
    return yield* change(running, table.id, ({ checks }) => ({ checks: without(checks, name) }))
  yield* dropDependents(
    running,
    [`constraint ${name} on ${described(running, table)}`],
    dependentsOfIndex(running, table, name),
    behavior,
  )
  yield* removeOwned(running, table, name)
}

/** The generated columns and the triggers that name a column. */
const usersOf = (
  running: Running,
  table: TableDefinition,
  column: string,
  on: string,
): readonly Dependent[] => {
  const { id, columns, triggers = [] } = table
  const owner = described(running, table)
  const isIn = (term: Term | undefined): boolean => columnsIn(table, [term]).includes(column)
  return [
    ...columns
      .filter(({ name, generatedAs }) => name !== column && isIn(generatedAs))
      .map(({ name }) => ({
        text: `column ${name} of ${owner}`,
        drop: () => dropColumn(running, tableAt(running, id), { name, behavior: 'DROP_CASCADE' }),
      })),
    ...triggers
      .filter(({ isUncertain }) => !isUncertain)
      .filter((each) => each.columns?.includes(column) === true || isIn(each.when))
      .map(({ name }) => ({
        text: `trigger ${name} on ${owner}`,
        drop: () => changeTriggers(running, table, (all) => without(all, name)),
      })),
  ].map((dependent) => ({ ...dependent, on, id }))
}

/** The constraints, indexes and sequences of its own table go with it. */
export function* dropColumn(
  running: Running,
  table: TableDefinition,
  { name, missing_ok: mayLack, behavior }: Omit<Alteration<'AT_DropColumn'>, 'subtype'>,
): Execution<void> {
  if (!findColumn(table, name))
    return reportMissing(running, mayLack, '42703', columnText(table, name))
  const text = `column ${name} of ${described(running, table)}`
  const own = ownKeys(table).filter(({ columns }) => columns.includes(name))
  const others = keysTo(table).filter(
    (key) => key.parentColumns.includes(name) && !own.includes(key),
  )
  const owned = ownedBy(running, table).filter(({ uses }) => uses?.includes(name))
  yield* change(running, table.id, ({ columns, checks }) => ({
    columns: without(columns, name),
    checks: checks.filter(({ term }) => !columnsIn(table, term).includes(name)),
  }))
  const defaults = owned.flatMap((each) => dependentsOfSequence(running, each))
  yield* dropDependents(
    running,
    [text],
    [...usersOf(running, table, name, text), ...dependentKeys(running, others, text), ...defaults],
    behavior,
  )
  for (const key of own) yield* dropKey(running, key)
  for (const each of owned) yield* removeOwned(running, table, each.name)
  yield* rewriteRows(
    running,
    table,
    withValues(running, table, name, () => null),
  )
}
