/** The ids of transactions, and the system columns that show them (manual, transaction-id, ddl-system-columns). */

import { tableOf } from '../../../../services/sql/memory.ts'
import type { SqlState, Table, TupleHeader } from '../../../../services/sql/memory.ts'
import { logWithoutCommit } from '../../../../services/sql/wal.ts'
import type { Running } from '../backend.ts'
import { raise } from '../errors.ts'
import type { Datum, Type } from '../values/types.ts'

/** Its only row has the last id that a client has read. */
const SHOWN_IDS = 'pg_xact'
/** About where a new database begins. */
const FIRST_ID = 750
/** MaxHeapTuplesPerPage. */
const TUPLES_PER_PAGE = 291

/** A server continues after the last id that its log has, so it gives those again that no flush has saved. */
const lastSavedId = ({ tables }: SqlState): number => {
  let last = FIRST_ID
  for (const { committed } of tables.values())
    for (const { header } of committed.values()) last = Math.max(last, header?.xmin ?? 0)
  return Math.max(last, Number(tables.get(SHOWN_IDS)?.committed.get('')?.columns['id'] ?? 0))
}

/** A transaction gets its id when it first needs one. */
export const transactionIdOf = ({ state, backend }: Running): number => {
  const { wal } = state
  backend.transactionId ??= wal.lastTransactionId =
    (wal.lastTransactionId ?? lastSavedId(state)) + 1
  return backend.transactionId
}

/** txid_current(). The commit of a transaction that has written nothing does not wait for the disk. */
export const showTransactionId = (running: Running): number => {
  const { state, request } = running
  if (state.role === 'replica')
    raise('25006', 'cannot execute pg_current_xact_id() during recovery')
  const id = transactionIdOf(running)
  const columns = { id: state.wal.lastTransactionId ?? id }
  logWithoutCommit(state, tableOf(state, SHOWN_IDS), '', {
    columns,
    origin: request.origin,
    row: 0,
  })
  return id
}

export const SYSTEM_COLUMNS = new Map<
  string,
  readonly [Type, (header: TupleHeader, table: Table) => Datum]
>([
  ['xmin', ['xid', ({ xmin }) => xmin]],
  ['xmax', ['xid', ({ tuple }, { lockers }) => lockers.get(tuple) ?? 0]],
  [
    'ctid',
    [
      'tid',
      ({ tuple }) =>
        `(${Math.floor((tuple - 1) / TUPLES_PER_PAGE)},${((tuple - 1) % TUPLES_PER_PAGE) + 1})`,
    ],
  ],
])
