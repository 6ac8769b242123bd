/** Sequences. Their numbers are never taken back, and reach the replicas without a commit (manual, functions-sequence). */

import { keep, tableOf } from '../../memory.ts'
import { logTransaction } from '../../replication.ts'
import type { Running } from '../backend.ts'
import { entryOf } from './catalog.ts'

const NUMBERS = 'pg_sequence'

export const nextNumber = (running: Running, id: string): number => {
  const { state, request } = running
  const { origin } = request
  const table = tableOf(state, NUMBERS)
  // A new sequence with the name of an old one begins at 1.
  const key = `${id} ${entryOf(running, id)?.row}`
  const last = Number(table.committed.get(key)?.columns['last'] ?? 0) + 1
  const version = { columns: { last }, origin, row: 0 }
  keep(table, key, version)
  if (state.options.replication !== 'none') {
    const changes = [{ table: NUMBERS, key, version, inserts: last === 1 }]
    logTransaction(state, { changes, committedAtMs: state.wallMs(), origin })
  }
  return last
}
