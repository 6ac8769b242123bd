/** What goes wrong with each lock of a matrix, and under which faults, in one sentence. */

import type { GuaranteeName } from '#checkers'
import { listOf } from '#sim'
import { cellsOf, rowOutcome } from '../../commands/matrix/cells.ts'
import type { Cell, MatrixRow } from '../../commands/matrix/cells.ts'
import { EXIT } from '../../engine/run/outcome.ts'
import { harmWords } from '../../explain/story/harm-words.ts'
import {
  gapBehind,
  isShown,
  SIGN_COLUMNS,
  signed,
  signOfOutcome,
  signOfViolated,
} from '../verdict-signs.ts'
import { conclusionText } from './conclusion.ts'
import { hanging, indented, pageOf } from './style.ts'
import type { Style } from './style.ts'

/** Other words than `harmWords`. The strengths of mutual exclusion share theirs, so that their faults are listed together. */
const HARMS: { readonly [Guarantee in GuaranteeName]?: string } = {
  'exclusion/service': 'two clients at once',
  'exclusion/belief': 'two clients at once',
  'exclusion/validity': 'two clients at once',
  'exclusion/effect': 'two clients at once',
  once: 'due work runs twice or not at all',
  agreement: 'participants disagree',
  blocking: 'participants are blocked',
}

/** What goes wrong with a lock and under which faults: `two clients at once under client-pause and clock-jump`. */
const harmsText = (row: MatrixRow, cells: readonly Cell[]): string => {
  const all = cellsOf(row)
  const isLateWrite = ({ guarantee, fault }: Cell): boolean =>
    guarantee === 'exclusion/effect' &&
    all.some(
      (one) =>
        one.fault === fault && one.guarantee === 'exclusion/belief' && one.verdict === 'held',
    )
  const harmOf = (cell: Cell): string =>
    isLateWrite(cell)
      ? 'a write without the lock'
      : (HARMS[cell.guarantee] ?? harmWords(cell.guarantee))
  const under = (some: readonly Cell[]): string => {
    const faults = row.campaigns
      .map(({ fault }) => fault.name)
      .filter((name) => some.some(({ fault }) => fault === name))
    // What needs no fault shows under every class, and none of them is its cause.
    return faults.includes('none') ? 'even without faults' : `under ${listOf(faults)}`
  }
  const texts = [...new Set(cells.map(harmOf))].map((harm) => {
    const own = cells.filter((cell) => harmOf(cell) === harm)
    const within = own.filter(({ isOutsideAssumptions }) => isOutsideAssumptions !== true)
    const outside = own.filter((cell) => within.every(({ fault }) => fault !== cell.fault))
    const untolerated = `${under(outside)} (${row.algorithm.peers === undefined ? 'in runs outside its assumptions' : 'which it does not claim to tolerate'})`
    if (within.length === 0) return `${harm} ${untolerated}`
    if (!own.some(({ decides }) => decides))
      return `${harm} ${under(own)} (the lock does not guarantee otherwise)`
    const hasBoth = outside.length > 0 && within.every(({ fault }) => fault !== 'none')
    return `${harm} ${under(within)}${hasBoth ? `, and ${untolerated}` : ''}`
  })
  return texts.join('; ')
}

/** With less room beside the names, each conclusion begins below its name. */
const CONCLUSION_COLUMNS_MIN = 24

/** One line per lock. Two clients at once and a lock that nobody gets are reported separately. */
export const matrixConclusions = (rows: readonly MatrixRow[], style: Style): string => {
  const columns = Math.max(...rows.map(({ algorithm }) => algorithm.name.length)) + 2
  const lines = rows.flatMap((row) => {
    const shown = cellsOf(row).filter(isShown)
    const outcome = rowOutcome(row)
    const isClear = outcome.exitCode === EXIT.broken || outcome.exitCode === EXIT.held
    const [sign, text] =
      shown.length > 0 && isClear
        ? [signOfViolated(shown.map(({ guarantee }) => guarantee)), harmsText(row, shown)]
        : [signOfOutcome(outcome), conclusionText({ name: 'the lock', outcome, many: true })]
    const lead = `${signed(sign, style)}${gapBehind(sign)}${row.algorithm.name.padEnd(columns)}`
    return style.columns - SIGN_COLUMNS - columns < CONCLUSION_COLUMNS_MIN
      ? [lead.trimEnd(), ...indented(SIGN_COLUMNS, text, style)]
      : hanging(lead, text, style)
  })
  return pageOf(lines)
}
