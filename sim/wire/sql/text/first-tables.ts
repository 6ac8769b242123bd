/** The option `tables`: SQL text that is executed once, and whose result each new server gets as a copy. */

import { SimulationError } from '../../../kernel/index.ts'
import type { ServerConfig } from '../../../services/service.ts'
import { copyOfTable } from '../../../services/sql/memory.ts'
import type { SqlState, Table } from '../../../services/sql/memory.ts'
import type { SqlOptions } from '../../../services/sql/options.ts'
import { checkpoint } from '../../../services/sql/wal.ts'
import { clockCellsIn, moveCells, PROBE_MS } from './load/clock-cells.ts'
import type { ClockCell } from './load/clock-cells.ts'
import { MIGRATED_AT_MS, partsIn } from './load/script.ts'
import type { ScriptPart } from './load/script.ts'
import { TableLoader } from './load/table-loader.ts'

interface Data {
  readonly tables: readonly Table[]
  readonly rows: number
  readonly lastTransactionId: number | undefined
}

interface LoadedScript {
  readonly options: SqlOptions
  readonly migrated: Data
  /** What follows the migrations. Its now() is that of the server. */
  readonly rest: readonly ScriptPart[]
  /** For a wall clock that shows 0. */
  readonly data: Data
  /** Set when the first server has another time. */
  probe?: { readonly cells: readonly ClockCell[] | undefined }
}

/** Makes an empty server whose wall clock shows this time. */
type EmptyAt = (wallMs: number) => SqlState

const KEPT_SCRIPTS = 8

const recent: LoadedScript[] = []

const filled = (state: SqlState, { tables, rows, lastTransactionId }: Data): SqlState => {
  for (const table of tables) state.tables.set(table.name, copyOfTable(table))
  state.rows = rows
  state.wal.lastTransactionId = lastTransactionId
  return state
}

const dataAfter = (before: SqlState, parts: readonly ScriptPart[]): Data => {
  const loader = new TableLoader(before)
  for (const part of parts) loader.load(part)
  const { state } = loader.running
  checkpoint(state)
  // A server makes the storage of an empty table when it first needs it.
  const tables = [...state.tables.values()].filter(
    ({ committed, nextId }) => committed.size > 0 || nextId > 1,
  )
  return { tables, rows: state.rows, lastTransactionId: state.wal.lastTransactionId }
}

const loadedScript = (options: SqlOptions, emptyAt: EmptyAt): LoadedScript => {
  const known = recent.find(
    ({ options: { tables, epochMs } }) => tables === options.tables && epochMs === options.epochMs,
  )
  if (known !== undefined) return known
  const parts = partsIn(options.tables)
  const end = parts.findLastIndex(({ file }) => file !== undefined) + 1
  const migrated = dataAfter(emptyAt(MIGRATED_AT_MS), parts.slice(0, end))
  const rest = parts.slice(end)
  const loaded = { options, migrated, rest, data: dataAfter(filled(emptyAt(0), migrated), rest) }
  if (recent.unshift(loaded) > KEPT_SCRIPTS) recent.pop()
  return loaded
}

const probed = (
  { tables }: Data,
  dataAt: (wallMs: number) => Data,
): readonly ClockCell[] | undefined => {
  try {
    return clockCellsIn(tables, dataAt(PROBE_MS).tables)
  } catch (error) {
    // A check may refuse such a late date.
    if (error instanceof SimulationError) return undefined
    throw error
  }
}

/** A new server that has this option. */
export const withTables = (
  config: ServerConfig<SqlOptions>,
  emptyState: (config: ServerConfig<SqlOptions>) => SqlState,
): SqlState => {
  const state = emptyState(config)
  const emptyAt: EmptyAt = (ms) => emptyState({ ...config, wallMs: () => ms })
  const loaded = loadedScript(config.options, emptyAt)
  const wallMs = state.wallMs()
  if (wallMs === 0) return filled(state, loaded.data)
  const dataAt = (ms: number): Data => dataAfter(filled(emptyAt(ms), loaded.migrated), loaded.rest)
  const { cells } = (loaded.probe ??= { cells: probed(loaded.data, dataAt) })
  // A column may round a part of a millisecond.
  if (cells === undefined || (cells.length > 0 && !Number.isInteger(wallMs)))
    return filled(state, dataAt(wallMs))
  moveCells(filled(state, loaded.data), cells, wallMs)
  return state
}
