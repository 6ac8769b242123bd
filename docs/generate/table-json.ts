/** The table of locks as data, for its web page. */

import type { AnyAlgorithm } from '#algorithms'
import { cellsOf } from '../../runs/commands/matrix/cells.ts'
import type { Campaign, Cell, MatrixRow } from '../../runs/commands/matrix/cells.ts'
import type { LockTable, TableLock, TableViolation } from '../../runs/commands/matrix/lock-table.ts'
import { familiesOf } from '../../runs/output/families.ts'
import { runsOf } from '../../runs/output/text/matrix-text.ts'
import { plainStyle } from '../../runs/output/text/style.ts'
import {
  aboutOf,
  isShown,
  signed,
  signLegend,
  signOfLock,
} from '../../runs/output/verdict-signs.ts'
import type { Sign } from '../../runs/output/verdict-signs.ts'

const campaignCells = (cells: readonly Cell[], { fault }: Campaign): readonly Cell[] =>
  cells.filter((cell) => cell.fault === fault.name)

const violationsIn = (cells: readonly Cell[]): readonly TableViolation[] => {
  const weight = (cell: Cell): number => Number(cell.decides) * 2 + Number(isShown(cell))
  return cells
    .toSorted((one, other) => weight(other) - weight(one))
    .flatMap(({ guarantee, decides, failing }) =>
      failing === undefined ? [] : [{ guarantee, decides, seed: failing.seed }],
    )
}

const meaningOf = (sign: Sign, algorithm: AnyAlgorithm): string => {
  const about = aboutOf(algorithm.claims)
  return signLegend([sign], plainStyle, { about })
    .map((entry) => entry.slice(entry.indexOf(' ') + 1))
    .join('; ')
}

const lockOf = ({ algorithm, campaigns }: MatrixRow, cells: readonly Cell[]): TableLock => {
  const { name, summary, useWhen, steps = [], needs, claims } = algorithm
  return {
    name,
    summary,
    useWhen,
    steps,
    services: Object.keys(needs),
    documents: claims.map(({ guarantee }) => guarantee),
    cells: campaigns.map((campaign) => {
      const own = campaignCells(cells, campaign)
      const sign = signOfLock(campaign, own)
      return {
        sign: signed(sign, plainStyle),
        meaning: campaign.skip ?? meaningOf(sign, algorithm),
        violated: violationsIn(own),
      }
    }),
  }
}

/** The table of these locks. */
export const tableJson = (rows: readonly MatrixRow[]): LockTable => {
  const all = new Map(rows.map((row) => [row, cellsOf(row)]))
  const cellsIn = (row: MatrixRow): readonly Cell[] => all.get(row) ?? []
  const signs = rows.flatMap((row) =>
    row.campaigns.map((campaign) => signOfLock(campaign, campaignCells(cellsIn(row), campaign))),
  )
  const violated = [...all.values()].flat().filter(({ verdict }) => verdict === 'violated')
  return {
    runs: runsOf(rows),
    classes: (rows[0]?.campaigns ?? []).map(({ fault: { name, summary } }) => ({ name, summary })),
    legend: signLegend(signs, plainStyle, { about: aboutOf(violated) }),
    families: familiesOf(rows).map(({ title, members }) => ({
      title,
      locks: members.map((row) => lockOf(row, cellsIn(row))),
    })),
  }
}
