/** PostgreSQL's write-ahead log: which visible changes a crash undoes (manual, wal-async-commit, functions-sequence, sql-createtable). */

import { keep, removeAllRows } from './history.ts'
import { tableOf } from './memory.ts'
import type { SqlState, Table, Version } from './memory.ts'
import { logTransaction } from './replication.ts'
import type { Transaction } from './replication.ts'

/** A row as it was before a change. */
export interface FormerRow {
  readonly table: Table
  readonly key: string
  readonly version: Version | undefined
}

/** Changes that all sessions see, and that are not on disk yet. */
interface WalRecord {
  readonly undo: readonly FormerRow[]
  /** What the replicas get once it is on disk; undefined without replicas. */
  readonly transaction: Transaction | undefined
}

export interface Wal {
  readonly unflushed: WalRecord[]
  /** When a background process flushes them. */
  flushesAtMs: number
  /** How many records are on disk, if there are no replicas. Otherwise their log has them. */
  flushed: number
  /** How many records it has received as a replica, if it lags or has been promoted. */
  received?: number | undefined
  /** How many records a primary had replayed when it was promoted or had recovered from a crash. */
  recovered?: number | undefined
  /** Undefined until the first transaction after a start gets an id. */
  lastTransactionId?: number | undefined
  /** The sequences that were used since the last checkpoint: the true position, and how many numbers the logged one is ahead. */
  readonly sequences: Map<string, { readonly position: Version; readonly ahead: number }>
}

/** The table with the logged position of each sequence. */
export const SEQUENCES = 'pg_sequence'
/** The table with the definition of each table. */
export const CATALOG = 'pg_class'

/** The longest time until the end of a transaction is flushed: three times wal_writer_delay. */
export const WAL_WRITER_MS = 600
/** The same for the records of an open transaction: LOG_SNAPSHOT_INTERVAL_MS in bgwriter.c. */
const BACKGROUND_WRITER_MS = 15_000

/** Lets a background process flush the log within this time. */
export const flushWithin = ({ wal, nowMs, writeMs }: SqlState, ms: number): void => {
  if (wal.unflushed.length > 0 && nowMs + ms < wal.flushesAtMs) {
    wal.flushesAtMs = Math.min(wal.flushesAtMs, nowMs + ms + writeMs())
  }
}

/** Makes a change that no rollback undoes. It does not wait for the disk. */
export const logWithoutCommit = (
  state: SqlState,
  table: Table,
  key: string,
  version: Version,
): void => {
  const former = table.committed.get(key)
  keep(table, key, version)
  const changes = [{ table: table.name, key, version, inserts: former === undefined }]
  const transaction = { changes, committedAtMs: state.wallMs(), origin: version.origin }
  state.wal.unflushed.push({
    undo: [{ table, key, version: former }],
    transaction: state.options.replication === 'none' ? undefined : transaction,
  })
  flushWithin(state, BACKGROUND_WRITER_MS)
}

/** Puts all records on disk. Only then are they sent to the replicas. */
export const flush = (state: SqlState): void => {
  const { wal } = state
  if (wal.unflushed.length === 0) return
  wal.flushesAtMs = Infinity
  for (const { transaction } of wal.unflushed.splice(0)) logFlushed(state, transaction)
}

/** Counts a record that has reached the disk, and sends it to the replicas. */
export const logFlushed = (state: SqlState, transaction: Transaction | undefined): void => {
  if (transaction === undefined) state.wal.flushed++
  else logTransaction(state, transaction)
}

/** How many records are on disk. */
export const flushedOf = ({ options, wal, log }: SqlState): number =>
  options.replication === 'none' ? wal.flushed : log.length

/** Puts everything on disk, with the true positions of sequences. Each logs its next number again. */
export const checkpoint = (state: SqlState): void => {
  const { sequences } = state.wal
  flush(state)
  for (const [key, { position }] of sequences) keep(tableOf(state, SEQUENCES), key, position)
  sequences.clear()
}

export const isMarkedUnlogged = ({ options }: SqlState, version: Version | undefined): boolean =>
  version?.columns['isUnlogged'] === 1 && !options.logsEverything

export const isLogged = (state: SqlState, { name }: Table): boolean =>
  !isMarkedUnlogged(state, state.tables.get(CATALOG)?.committed.get(name))

/** Leaves only what the log on disk can restore: after a crash, and when the role of the server changes. */
export const recover = (state: SqlState): void => {
  const { wal, tables } = state
  const undone = wal.unflushed.splice(0).flatMap(({ undo }) => undo)
  for (const { table, key, version } of undone.toReversed()) {
    keep(table, key, version)
    table.entries = undefined
  }
  wal.flushesAtMs = Infinity
  wal.sequences.clear()
  wal.lastTransactionId = undefined
  wal.recovered = flushedOf(state)
  wal.received = undefined
  for (const table of tables.values()) if (!isLogged(state, table)) removeAllRows(table)
  const positions = tables.get(SEQUENCES)
  positions?.committed.forEach((position, key) => {
    if (isMarkedUnlogged(state, position)) keep(positions, key, undefined)
  })
}
