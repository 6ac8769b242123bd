/** Records what the database contains during each hold of a run without faults, and after its release. */

import { isClient } from '../../../../engine/plan/lock-setup.ts'
import { EPOCH_MS } from '../../../node/node-process.ts'
import { LocalDates } from './local-dates.ts'
import type { RowValues, RowVersion } from './postgres-rows.ts'
import type { Database } from './postgres-places.ts'
import type { BackendWatch } from '../backend.ts'

/** The definition of a table. */
export type TableShape = ReturnType<Database['tables']>[number]

/** A row that a client has written or locked. */
export interface SeenRow {
  readonly table: TableShape
  readonly columns: RowValues
}

/** A committed one. */
interface WrittenRow extends SeenRow {
  readonly version: RowVersion
}

/** What the clients have left in the database at one instant. */
export interface DatabaseState {
  /** In ms since 1970. */
  readonly dateMs: number
  readonly advisory: readonly string[]
  readonly lockedTables: readonly string[]
  readonly lockedRows: readonly SeenRow[]
  readonly rows: readonly WrittenRow[]
}

/** One hold. Dates are in ms since 1970. */
export interface SeenHold {
  readonly askedMs: number
  readonly granted: DatabaseState
  releasing?: DatabaseState
  released?: DatabaseState
  readonly localDates: LocalDates
  /** The date at which a column of a table first had a value. */
  writtenMs(table: string, column: string, value: RowValues[string] | undefined): number | undefined
}

const isWrittenByClient = ({ origin }: RowVersion): boolean => isClient(origin.client)

const writtenRows = (data: Database): readonly WrittenRow[] => {
  const rows: WrittenRow[] = []
  for (const table of data.tables()) {
    for (const version of data.rows(table.name, isWrittenByClient).values()) {
      rows.push({ table, version, columns: version.columns })
    }
  }
  return rows
}

const stateOf = (data: Database | undefined, nowMs: number): DatabaseState => {
  const tables = data?.tables() ?? []
  return {
    dateMs: EPOCH_MS + nowMs,
    advisory: data?.advisoryNames().filter((name) => data.advisoryHolders(name).length > 0) ?? [],
    lockedTables: tables.map(({ name }) => name).filter((name) => data?.tableHolders(name).length),
    lockedRows: tables.flatMap(
      (table) => data?.lockedRows(table.name).map(({ columns }) => ({ table, columns })) ?? [],
    ),
    rows: data === undefined ? [] : writtenRows(data),
  }
}

/** A watch that fills `holds`. The clients must take turns. */
export const watchHolds = (
  timeZone: string | undefined,
): BackendWatch & { readonly holds: readonly SeenHold[] } => {
  const holds: SeenHold[] = []
  const localDates = new LocalDates(timeZone)
  const seen = new WeakSet<RowVersion>()
  const written = new Map<string, number>()
  const writtenMs: SeenHold['writtenMs'] = (...parts) => written.get(parts.join(' '))
  let data: Database | undefined
  let askedMs = 0
  return {
    holds,
    look({ sql }, nowMs) {
      data = sql[0]?.data
      for (const { table, version } of data === undefined ? [] : writtenRows(data)) {
        if (seen.has(version)) continue
        seen.add(version)
        for (const entry of Object.entries(version.columns)) {
          const key = [table.name, ...entry].join(' ')
          if (!written.has(key)) written.set(key, EPOCH_MS + nowMs)
        }
      }
    },
    see(event) {
      const { kind, atMs } = event
      localDates.see(event)
      const last = holds.at(-1)
      if (kind === 'acquiring') askedMs = EPOCH_MS + atMs
      else if (kind === 'granted')
        holds.push({ askedMs, granted: stateOf(data, atMs), writtenMs, localDates })
      else if (last !== undefined && (kind === 'releasing' || kind === 'released')) {
        last[kind] = stateOf(data, atMs)
      }
    },
  }
}
