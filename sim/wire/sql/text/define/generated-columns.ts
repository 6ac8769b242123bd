/** Columns whose values follow from the others. A virtual one is stored, too. */

import type { Execution } from '../../../../services/sql/waits.ts'
import type { Running } from '../backend.ts'
import { raise } from '../errors.ts'
import { generatedValue, rowFunction } from '../plan/row-functions.ts'
import { newPlanner } from '../plan/statement.ts'
import type { Column, TableDefinition } from '../storage/catalog.ts'
import type { Alteration } from '../syntax/definition-tree.ts'
import { changeColumn } from './entries.ts'
import { gapIn, newGap } from './find-gaps.ts'
import { columnOf, columnText } from './names.ts'
import { newestRows } from './stored-rows.ts'

/** Reports the mistakes in its expression, or gives it a gap. The table must have all its columns. */
export function* checkGenerated(
  running: Running,
  table: TableDefinition,
  column: Column,
): Execution<void> {
  if (column.generatedAs === undefined) return
  const place = `the generated column "${column.name}"`
  const plan = () =>
    rowFunction(newPlanner(running, column, undefined), table, (scope) =>
      generatedValue(scope, column),
    )
  if (column.gap ?? gapIn(running, place, plan))
    yield* changeColumn(running, table, column.name, { defaultGap: newGap(running, place) })
}

export function* dropExpression(
  running: Running,
  table: TableDefinition,
  { name, missing_ok: mayLack }: Alteration<'AT_DropExpression'>,
): Execution<void> {
  const { generatedAs, defaultGap } = columnOf(table, name)
  // In `tables`, it is the way to give up the values that were never computed.
  const isLost =
    running.backend.loading?.file !== undefined && newestRows(running, table).length > 0
  const plain = { generatedAs: undefined, isGenerated: false, defaultGap: undefined }
  if (generatedAs)
    yield* changeColumn(running, table, name, {
      ...plain,
      ...(isLost && defaultGap && { valuesGap: defaultGap }),
    })
  else if (!mayLack) raise('55000', `${columnText(table, name)} is not a generated column`)
}
