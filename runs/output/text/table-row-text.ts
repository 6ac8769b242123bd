/** The row of one lock in the table of locks, with a line for each column, and the cell that a run stands for. */

import { isClient } from '../../engine/plan/lock-setup.ts'
import { cellCommand, isBad, OUTCOMES } from '../../plans/table/table-row.ts'
import type { CellOutcome, TableCell, LockRow } from '../../plans/table/table-row.ts'
import { cellMeaning, cellWord, tableLegend } from '../table-words.ts'
import { hanging, indented } from './style.ts'
import type { Paint, Style } from './style.ts'

const COLOURS: Readonly<Record<CellOutcome, Exclude<keyof Paint, 'client' | 'onClient'>>> = {
  ok: 'good',
  warned: 'warn',
  fenced: 'warn',
  untested: 'dim',
  stuck: 'bad',
  UNSAFE: 'bad',
  error: 'bad',
}

/** What the names of the columns leave out. */
const columnNote = (cells: readonly TableCell[]): string => {
  const {
    faults = [],
    services = {},
    statedOptions,
  } = cells.find(({ column }) => column.name === 'server-restart')?.plan ?? {}
  const restartsEmpty =
    faults.some((one) => one.kind === 'crash' && one.node.startsWith('redis')) &&
    { ...statedOptions, ...services['redis'] }['persistence'] === undefined
  return `Jobs are short, except in the situations long-job and holder-cut-off.${restartsEmpty ? ' In server-restart, Redis comes back without its data.' : ''}`
}

const NAME_COLUMNS = 16
const WORD_COLUMNS = 9

/** The worst run of a cell about servers may begin with a partition, so that the holder has no vote to spare. */
const bareMajorityNote = (cell: TableCell): string | undefined => {
  const [first, ...more] = cell.plan?.faults ?? []
  const isPrepared =
    first?.kind === 'partition' &&
    first.at === 0 &&
    first.groups.flat().some(isClient) &&
    more.some(({ kind }) => kind === 'crash' || kind === 'clock')
  return isBad(cell) && isPrepared
    ? 'if it hits one server and the holder has only a bare majority'
    : undefined
}

/** The partitions of the random runs heal, so this may be worse than their result. */
const lastingNote = ({ outcome, plan }: TableCell): string | undefined =>
  outcome === 'stuck' &&
  plan?.faults.some((one) => one.kind === 'partition' && one.forMs === undefined) === true
    ? 'after a partition that does not heal'
    : undefined

const cellLines = (cell: TableCell, style: Style): readonly string[] => {
  const { paint, glyphs } = style
  const { column, outcome, note = bareMajorityNote(cell) ?? lastingNote(cell) } = cell
  const word = cellWord(cell, glyphs.skipped)
  const colour = paint[outcome === undefined ? 'dim' : COLOURS[outcome]]
  const head = `  ${column.name.padEnd(NAME_COLUMNS)}${colour(word)}`
  if (note === undefined) return [head]
  const text = outcome === undefined ? `does not apply: ${note}` : note
  return hanging(`${head} `, text, style, paint.dim)
}

/** The cells of a row, what their words mean, and the command for the worst of them. */
export const tableRowLines = ({ lock, cells }: LockRow, style: Style): readonly string[] => {
  const { dim } = style.paint
  const legend = tableLegend(cells.filter(({ outcome }) => outcome !== undefined))
  const worst = Object.keys(OUTCOMES)
    .flatMap((word) => cells.find((cell) => isBad(cell) && cell.outcome === word) ?? [])
    .at(-1)
  return [
    ...cells.flatMap((cell) => cellLines(cell, style)),
    '',
    ...legend.flatMap(([word, meaning]) =>
      hanging(`  ${dim(word.padEnd(WORD_COLUMNS))}`, meaning, style, dim),
    ),
    ...indented(2, columnNote(cells), style, dim),
    ...(worst === undefined
      ? []
      : [
          '',
          ...indented(2, 'To see the run behind one of these results:', style),
          `  ${cellCommand(lock, worst)}`,
        ]),
  ]
}

const isToldByRun = ({ outcome, note }: TableCell): boolean =>
  note === undefined && (outcome === 'UNSAFE' || outcome === 'stuck')

/** What the table says about the cell whose run is shown, unless the run says it all. A run does not show which remedy helps. */
export const cellOfRunLines = (cell: TableCell | undefined, style: Style): readonly string[] => {
  if (cell === undefined || isToldByRun(cell)) return []
  const note = cell.note === undefined ? '' : `, ${cell.note}`
  const text = `${cellWord(cell)} (${cellMeaning(cell)}${note})`
  return hanging(style.paint.dim('cell:  '), text, style)
}
