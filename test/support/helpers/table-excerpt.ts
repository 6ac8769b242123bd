/** A part of the saved table of locks, for a page. */

import { recordedRow } from '../../../runs/commands/matrix/recorded-table.ts'
import { algorithmNamed } from '../../../runs/engine/plan/resolve.ts'
import { listed } from '../../../runs/engine/plan/wrap.ts'
import { runsOf, signsOf } from '../../../runs/output/text/matrix-text.ts'
import { indented, pageOf, plainStyle } from '../../../runs/output/text/style.ts'
import { signed, signLegend } from '../../../runs/output/verdict-signs.ts'

const rowOf = (lock: string, faults: readonly string[]) => {
  const row = recordedRow(algorithmNamed(lock))
  const campaigns = faults.flatMap(
    (name) => row?.campaigns.find(({ fault }) => fault.name === name) ?? [],
  )
  if (row === undefined || campaigns.length < faults.length)
    throw new Error(`the saved table does not have ${lock} under ${faults.join(', ')}`)
  return { ...row, campaigns }
}

/** The table for a mark such as `redlock, db-insert; client-pause, failover`. */
export const tableExcerpt = (mark: string): string => {
  const [locks = [], faults = []] = mark.split(';').map((part) => part.trim().split(/[\s,]+/))
  const rows = locks.map((lock) => rowOf(lock, faults))
  const widths = [
    Math.max(...locks.map(({ length }) => length)),
    ...faults.map(({ length }) => length),
  ]
  const line = (cells: readonly string[]): string =>
    cells
      .map((cell, column) => cell.padEnd(widths[column] ?? 0))
      .join('  ')
      .trimEnd()
  const legend = [...signLegend(rows.flatMap(signsOf), plainStyle), `${runsOf(rows)} per cell`]
  return pageOf([
    line(['', ...faults]),
    ...rows.map((row) =>
      line([row.algorithm.name, ...signsOf(row).map((sign) => signed(sign, plainStyle))]),
    ),
    '',
    ...indented(0, listed(legend), plainStyle),
  ])
}
