/** TRUNCATE and LOCK TABLE. */

import { MODE } from '../../../../services/sql/named-locks.ts'
import type { Execution } from '../../../../services/sql/waits.ts'
import { warn } from '../backend.ts'
import type { Running } from '../backend.ts'
import { raise } from '../errors.ts'
import { lockTable, putEntry } from '../storage/catalog.ts'
import { keysTo } from '../storage/constraints.ts'
import { refuseTable, unknownRows } from '../storage/gaps.ts'
import { gapOfTrigger, triggersFor } from '../storage/triggers.ts'
import { option } from '../syntax/clauses.ts'
import type { Commands } from '../syntax/tree.ts'
import {
  beginDefining,
  changeColumn,
  lockedTable,
  ownedBy,
  removeGaps,
  tableAt,
} from './entries.ts'
import { setOptions } from './sequences.ts'
import { deleteRows } from './stored-rows.ts'

export function* truncateTables(
  running: Running,
  tree: Commands['TruncateStmt'],
): Execution<string> {
  const tag = beginDefining(running, 'TRUNCATE TABLE')
  const ids = new Set<string>()
  for (const { RangeVar } of tree.relations)
    ids.add((yield* lockedTable(running, RangeVar, MODE.accessExclusive)).id)
  // Also visits the tables that are added meanwhile.
  for (const id of ids) {
    const table = tableAt(running, id)
    const gap = table.gaps.find(({ kind }) => kind === 'shape' && !running.backend.loading)
    if (gap !== undefined) refuseTable(table, gap)
    for (const trigger of triggersFor(table, 'truncate')) refuseTable(table, gapOfTrigger(trigger))
    for (const key of keysTo(table)) {
      if (ids.has(key.child)) continue
      const child = tableAt(running, key.child)
      if (tree.behavior !== 'DROP_CASCADE')
        raise('0A000', 'cannot truncate a table referenced in a foreign key constraint', {
          detail: `Table "${child.name}" references "${table.name}".`,
        })
      yield* lockTable(running, child, MODE.accessExclusive)
      warn(running, '00000', `truncate cascades to table "${child.name}"`)
      ids.add(child.id)
    }
  }
  for (const table of [...ids].map((id) => tableAt(running, id))) {
    deleteRows(running, table)
    putEntry(running, table.id, table, true)
    if (unknownRows(table)) yield* removeGaps(running, table, ({ kind }) => kind === 'rows')
    for (const { name, valuesGap } of table.columns)
      if (valuesGap) yield* changeColumn(running, table, name, { valuesGap: undefined })
    for (const { id, kind } of tree.restart_seqs ? ownedBy(running, table) : [])
      if (kind === 'S') setOptions(running, id, [option('restart')])
  }
  return tag
}

export function* lockTables(
  running: Running,
  { relations, mode, nowait }: Commands['LockStmt'],
): Execution<string> {
  if (running.state.role === 'replica' && mode > MODE.rowExclusive)
    raise('25006', 'cannot execute LOCK TABLE during recovery')
  for (const { RangeVar } of relations) yield* lockedTable(running, RangeVar, mode, nowait !== true)
  return 'LOCK TABLE'
}
