/** The table of locks for the manual: the measured rows as Markdown, and as data for the web site. */

import type { AnyAlgorithm } from '#algorithms'
import type { Skip } from '../../runs/engine/plan/plan.ts'
import { outlined } from '../../runs/files/record-file.ts'
import { familiesOf } from '../../runs/output/families.ts'
import { cellWord, TABLE_PREMISES, tableLegend } from '../../runs/output/table-words.ts'
import { columns } from '../../runs/plans/table/columns.ts'
import { measureRow } from '../../runs/plans/table/measure-row.ts'
import { cellCommand, isBad } from '../../runs/plans/table/table-row.ts'
import type { TableCell, LockRow } from '../../runs/plans/table/table-row.ts'
import { code, sentence, table } from './markdown.ts'
import { recordedRows } from './records.ts'

const measured = new WeakMap<AnyAlgorithm, LockRow | Skip>()

/** The row of a lock. Several pages show it, so it is measured once. */
export const rowOf = (algorithm: AnyAlgorithm): LockRow | Skip => {
  const row = measured.get(algorithm) ?? measureRow(algorithm)
  measured.set(algorithm, row)
  return row
}

const cellsOf = (algorithm: AnyAlgorithm): readonly TableCell[] => {
  const row = rowOf(algorithm)
  return 'skip' in row ? [] : row.cells
}

const wordOf = (cell: TableCell): string =>
  cell.outcome === 'UNSAFE' ? `**${cellWord(cell)}**` : cellWord(cell)

const link = ({ name }: AnyAlgorithm): string => `[${name}](locks/${name}.md)`

/** The table with its legend, its columns, and the models that have no row. */
export const tableOfLocks = (): readonly string[] => {
  const rows = recordedRows()
  const locks = rows.map(({ algorithm }) => algorithm)
  const families = familiesOf(rows.filter(({ algorithm }) => cellsOf(algorithm).length > 0))
  const others = locks.flatMap((lock) => {
    const row = rowOf(lock)
    return 'skip' in row ? [`- ${link(lock)}: ${row.skip}`] : []
  })
  return [
    table(
      ['', ...columns.map(({ title }) => title.join(' '))],
      families.flatMap(({ title, members }) => [
        [`**${title}**`, ...columns.map(() => '')],
        ...members.map(({ algorithm }) => [link(algorithm), ...cellsOf(algorithm).map(wordOf)]),
      ]),
    ),
    tableLegend(locks.flatMap(cellsOf))
      .map(([word, meaning]) => `- **${word}**: ${meaning}`)
      .join('\n'),
    '## The columns',
    `${TABLE_PREMISES} A client works for half a lease, unless the column says otherwise. locksim makes several runs for each cell, and shows the worst result. If a lock fails without any fault, that failure counts in every column. See [how a cell is measured](../guides/compare-locks.md#how-a-cell-is-measured) for the details.`,
    columns.map(({ name, summary }) => `- ${code(name)}: ${summary}`).join('\n'),
    '## Models without a row',
    'The following models have no row, because the table’s columns do not apply to them. The algorithms without servers are compared in [a table of their own](peers.md).',
    others.join('\n'),
  ]
}

/** The row of one lock, for its own page. */
export const rowOfPage = (algorithm: AnyAlgorithm): readonly string[] => {
  const cells = cellsOf(algorithm)
  const lineOf = (cell: TableCell): readonly string[] => [
    cell.column.title.join(' '),
    wordOf(cell),
    [
      ...(isBad(cell) ? [code(cellCommand(algorithm.name, cell))] : []),
      ...(cell.note === undefined ? [] : [sentence(cell.note)]),
    ].join(' '),
  ]
  return cells.length === 0
    ? []
    : [
        '## Its row in [the table of locks](../locks.md)',
        table(['column', 'what keeps the data safe', 'the run behind it'], cells.map(lineOf)),
      ]
}

/** The file in docs/reference that has the table as data. The build reads it, because measuring takes too long. */
export const TABLE_DATA = 'locks.json'

/** For each lock its cells by column, or the reason why it has none. */
export type TableData = Readonly<
  Record<string, string | Readonly<Record<string, Omit<TableCell, 'column' | 'plan'>>>>
>

export const tableData = (): string => {
  const entries = recordedRows().map(({ algorithm }) => {
    const row = rowOf(algorithm)
    if ('skip' in row) return [algorithm.name, row.skip]
    const cells = row.cells.map(({ column, plan: _plan, ...cell }) => [column.name, cell])
    return [algorithm.name, Object.fromEntries(cells)]
  })
  return `${outlined(Object.fromEntries(entries), 2)}\n`
}
