/** The runs of the main locks as a table: the faults that each met, and its verdicts on mutual exclusion and liveness. */

import { stripVTControlCharacters } from 'node:util'
import { membersOf, titleOf } from '#checkers'
import type { GroupName } from '#checkers'
import { listed, wrap } from '../../engine/plan/wrap.ts'
import { signed, signOf, VERDICT_WORDS } from '../verdict-signs.ts'
import { harmWords } from '../../explain/story/harm-words.ts'
import { hanging } from './style.ts'
import type { Style } from './style.ts'
import type { RanRow } from './table.ts'

const GROUPS: readonly GroupName[] = ['mutual-exclusion', 'liveness']

const WORST_FIRST = ['violated', 'inconclusive', 'untested', 'not offered', 'held'] as const

const FAULTS_HEAD = 'faults in this run'
const GAP = 2

/** The worst verdict of a group, so that it has held only if all of its guarantees have. */
const verdictCell = ({ verdicts, outcome }: RanRow, group: GroupName, style: Style): string => {
  const own = membersOf(group).flatMap((name) => verdicts.filter((one) => one.guarantee === name))
  const [worst] = WORST_FIRST.flatMap((word) => own.filter(({ verdict }) => verdict === word))
  if (worst === undefined) return ''
  const { guarantee, verdict } = worst
  const word = verdict === 'violated' ? harmWords(guarantee) : VERDICT_WORDS[verdict]
  return signed(signOf(worst, outcome.broken.includes(worst)), style, word)
}

const faultsText = ({ faults, plan }: RanRow): string =>
  listed(faults) || (plan.faults.length === 0 ? 'none' : 'none took effect')

const widthOf = (cell: string): number => stripVTControlCharacters(cell).length

/** On a narrow page, the cells of a lock stand below its name. */
const stacked = (row: RanRow, style: Style): readonly string[] => {
  const { dim } = style.paint
  return [
    row.algorithm.name,
    ...hanging(dim('  faults: '), faultsText(row), style),
    ...GROUPS.map((group) => `  ${dim(`${titleOf(group)}:`)} ${verdictCell(row, group, style)}`),
  ]
}

export const mainLocksTable = (rows: readonly RanRow[], style: Style): readonly string[] => {
  const head = ['typical locks', FAULTS_HEAD, ...GROUPS.map(titleOf)]
  const cells = rows.map((row) => [
    row.algorithm.name,
    faultsText(row),
    ...GROUPS.map((group) => verdictCell(row, group, style)),
  ])
  const wanted = head.map((_title, at) =>
    Math.max(...[head, ...cells].map((line) => widthOf(line[at] ?? ''))),
  )
  const taken = wanted.toSpliced(1, 1).reduce((sum, width) => sum + width + GAP, 0)
  const room = Math.min(wanted[1] ?? 0, style.columns - taken)
  if (room < FAULTS_HEAD.length) return rows.flatMap((row) => stacked(row, style))
  const widths = wanted.with(1, room)
  const line = (some: readonly string[]): string =>
    some
      .map((cell, at) => cell + ' '.repeat(Math.max(0, (widths[at] ?? 0) - widthOf(cell)) + GAP))
      .join('')
      .trimEnd()
  return [
    style.paint.dim(line(head)),
    ...cells.flatMap(([name = '', faults = '', ...verdicts]) =>
      wrap(faults, room).map((part, at) => line(at === 0 ? [name, part, ...verdicts] : ['', part])),
    ),
  ]
}
