/** Names the statements and the locks in the cycle of a deadlock. */

import type { LockWait } from '../../../kernel/trace.ts'
import type { CycleLink } from '../../../services/sql/deadlocks.ts'
import { backendIn } from './backend.ts'
import type { Running } from './backend.ts'
import { namedAs } from './storage/catalog.ts'
import type { TableDefinition } from './storage/catalog.ts'
import { isPlainKey, keyText } from './storage/indexes.ts'

const lockOf = (running: Running, { table, key }: CycleLink): Pick<LockWait, 'lock' | 'table'> => {
  const definition = namedAs(running, table?.name ?? key) as TableDefinition | undefined
  if (definition === undefined) return { lock: table ? 'a row' : `advisory lock ${key}` }
  if (table === undefined) return { lock: `the table ${definition.name}` }
  const { columns } = table.committed.get(key) ?? table.pending.get(key)?.version ?? {}
  const index = definition.uniques.find(isPlainKey)
  const row =
    index && columns ? keyText(definition, index, columns).replace('Key', 'the row') : 'a row'
  return { lock: `${row} of ${definition.name}`, table: definition.name }
}

/** Called when a statement has failed, while its rows still exist. */
export const noteDeadlock = (running: Running): void => {
  const { session, notes } = running
  if (session.deadlock === undefined || notes === undefined) return
  notes.deadlock = session.deadlock.map((link) => ({
    hold: link.request?.origin.hold ?? '',
    statement: backendIn(link.session)?.query ?? '',
    ...(link.request?.number !== undefined && { message: link.request.number }),
    ...lockOf(running, link),
    ...(backendIn(link.session)?.checksKey === true && { isForeignKey: true }),
    ...(backendIn(link.session)?.checksExclusion === true && { isExclusion: true }),
  }))
  session.deadlock = undefined
}
