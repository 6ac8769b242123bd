/** The values of `tables` that follow from now(). They are moved for a server whose clock is wrong, which spares executing the SQL again. */

import { keep } from '../../../../services/sql/history.ts'
import { tableOf } from '../../../../services/sql/memory.ts'
import type { SqlState, Table, Version } from '../../../../services/sql/memory.ts'
import { inMicros } from '../values/times.ts'

/** It changes every field of a date, so a time that was rounded moves by another amount. */
export const PROBE_MS = 42_730_651_573

export interface ClockCell {
  readonly table: string
  readonly key: string
  readonly column: string
}

/** Compares tables with those from a clock that is `PROBE_MS` ahead. Undefined if they differ in any other way than by that time. */
export const clockCellsIn = (
  tables: readonly Table[],
  later: readonly Table[],
): readonly ClockCell[] | undefined => {
  if (tables.length !== later.length) return undefined
  const cells: ClockCell[] = []
  for (const [at, { name: table, committed }] of tables.entries()) {
    const others = later[at]?.committed
    if (others?.size !== committed.size) return undefined
    for (const [key, { columns }] of committed) {
      const other = others.get(key)?.columns ?? {}
      const changed = Object.keys({ ...columns, ...other }).filter(
        (name) => columns[name] !== other[name],
      )
      if (changed.some((name) => other[name] !== inMicros(Number(columns[name]) + PROBE_MS)))
        return undefined
      cells.push(...changed.map((column) => ({ table, key, column })))
    }
  }
  return cells
}

export const moveCells = (state: SqlState, cells: readonly ClockCell[], byMs: number): void => {
  for (const { table: name, key, column } of cells) {
    const table = tableOf(state, name)
    const version = table.committed.get(key) as Version
    keep(table, key, {
      ...version,
      columns: { ...version.columns, [column]: inMicros(Number(version.columns[column]) + byMs) },
    })
    table.entries = undefined
  }
}
