/** The axis of a timeline: the numbers of the sentences and, below them, the times. */

import { numeral } from '#checkers'
import type { Row } from '../../../explain/story/rows.ts'
import { emptyCells } from './lane-cells.ts'
import type { Cells } from './lane-cells.ts'
import type { Chart } from './timeline-chart.ts'

const momentText = (atMs: number): string =>
  atMs < 1_000 ? `${numeral(Math.round(atMs))} ms` : `${numeral(Math.round(atMs / 100) / 10)} s`

/** Each text at its column, as far as there is room. */
const lineOf = (
  rows: readonly Row[],
  { width, columnOf, style }: Chart,
  textOf: (row: Row, index: number) => string,
  colour: 'strong' | 'dim',
): Cells => {
  const line = emptyCells(width, ' ')
  let free = 0
  rows.forEach((row, index) => {
    const text = textOf(row, index)
    const column = columnOf(row.atMs)
    if (column < free || column + text.length > width) return
    line.mark(column, text, style.paint[colour])
    free = column + text.length + 1
  })
  return line
}

/** The numbers of these sentences. Those that happen at once share the first number. */
export const numbersLine = (rows: readonly Row[], chart: Chart): Cells =>
  lineOf(rows, chart, (_row, index) => String(index + 1), 'strong')

/** The times of these sentences. */
export const timesLine = (rows: readonly Row[], chart: Chart): Cells =>
  lineOf(rows, chart, ({ atMs }) => momentText(atMs), 'dim')
