/** Reads and rewrites all rows of a table that no other transaction can change. */

import { tableOf } from '../../../../services/sql/memory.ts'
import type { Version } from '../../../../services/sql/memory.ts'
import { newestOf, write } from '../../../../services/sql/rows.ts'
import type { Execution } from '../../../../services/sql/waits.ts'
import type { Running } from '../backend.ts'
import type { Named, TableDefinition } from '../storage/catalog.ts'
import { deleteRow } from '../storage/heap.ts'
import type { StoredRow } from '../storage/heap.ts'
import type { Datum } from '../values/types.ts'
import { change } from './entries.ts'

/** In the order of a scan. */
export const newestRows = ({ state, session }: Running, { id }: Named): readonly StoredRow[] => {
  const table = tableOf(state, id)
  const unchanged = [...table.committed.keys()].filter((key) => !table.pending.has(key))
  return [...unchanged, ...table.pending.keys()].flatMap((key) => {
    const version = newestOf(table, key, session)
    return version === undefined ? [] : { key, version }
  })
}

export const deleteRows = (running: Running, table: TableDefinition): void => {
  for (const row of newestRows(running, table)) deleteRow(running, table, row)
}

/** Stores rows in a new form. They keep their origins, so a lock in a row keeps its holder. */
export function* rewriteRows(
  running: Running,
  { id }: Named,
  rows: readonly StoredRow[],
): Execution<void> {
  const { state, session } = running
  for (const { key, version } of rows) write(session, tableOf(state, id), key, version)
  yield* change(running, id, ({ rewrites = 0 }) => ({ rewrites: rewrites + 1 }))
}

/** The rows of a table with other values in one column. */
export const withValues = (
  running: Running,
  table: Named,
  name: string,
  valueFor: (row: Version['columns']) => Datum,
): readonly StoredRow[] =>
  newestRows(running, table).map(({ key, version }) => {
    const { [name]: _, ...others } = version.columns
    const value = valueFor(version.columns)
    return {
      key,
      version: { ...version, columns: value === null ? others : { ...others, [name]: value } },
    }
  })
