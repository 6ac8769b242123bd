/** The matrix on a terminal: every lock against every class of faults, or one lock guarantee by guarantee. */

import type { AnyAlgorithm } from '#algorithms'
import { countOf, numeral } from '#checkers'
import type { GuaranteeName } from '#checkers'
import { listOf } from '#sim'
import { cellsOf, rowOutcome } from '../../commands/matrix/cells.ts'
import type { Campaign, Cell, MatrixRow } from '../../commands/matrix/cells.ts'
import { referenceOf } from '../../engine/plan/loaded.ts'
import { commandLine } from '../../engine/plan/repeat.ts'
import { listed } from '../../engine/plan/wrap.ts'
import { EXIT } from '../../engine/run/outcome.ts'
import {
  aboutOf,
  gapBehind,
  isShown,
  SIGN_COLUMNS,
  signed,
  signLegend,
  signOfCell,
  signOfLock,
  signOfOutcome,
  signOfViolated,
} from '../verdict-signs.ts'
import type { Sign } from '../verdict-signs.ts'
import { faultCode } from './codes.ts'
import { conclusionText } from './conclusion.ts'
import { signTable } from './sign-table.ts'
import type { SignTable } from './sign-table.ts'
import { hanging, indented, pageOf } from './style.ts'
import type { Style } from './style.ts'
import { starred } from './verdict-lines.ts'

/** The number of runs per class. After an interruption some classes have fewer. */
export const runsOf = (rows: readonly MatrixRow[]): string => {
  const runs = rows
    .flatMap(({ campaigns }) => campaigns)
    .flatMap(({ result }) => (result === undefined ? [] : [result.runs]))
  const most = Math.max(0, ...runs)
  return `${runs.some((count) => count < most) ? 'up to ' : ''}${countOf(most, 'run')}`
}

/** Follows the number of runs if seeds from the recorded table were run as well. */
export const recordedNote = (rows: readonly MatrixRow[]): string =>
  rows.some(({ campaigns }) => campaigns.some(({ recorded }) => recorded !== undefined))
    ? ', plus the seeds that fail in the recorded table'
    : ''

/** The command that runs a lock once under a fault class. */
const underLine = (
  algorithm: AnyAlgorithm,
  fault: string,
  seed: number,
  asked: readonly string[] = [],
): string =>
  commandLine(['run', referenceOf(algorithm), '--under', fault, '--seed', String(seed), ...asked])

/** For each class that violates guarantees, the most important one with the command that shows its story. */
export const examplesOf = (
  row: MatrixRow,
  asked: readonly string[],
): readonly { readonly cell: Cell; readonly line: string }[] => {
  const violated = cellsOf(row).filter(({ verdict }) => verdict === 'violated')
  return row.campaigns.flatMap(({ fault: { name } }) => {
    const mine = violated.filter(({ fault }) => fault === name)
    const cell = mine.find(({ decides }) => decides) ?? mine[0]
    if (cell === undefined) return []
    const { example, failing } = cell
    // A scenario is easier to read than a drawn run.
    const line = example?.command ?? underLine(row.algorithm, name, failing?.seed ?? 0, asked)
    return [{ cell, line }]
  })
}

/** The signs of a lock, one for each class. */
export const signsOf = (row: MatrixRow): readonly Sign[] => {
  const cells = cellsOf(row)
  return row.campaigns.map((campaign) =>
    signOfLock(
      campaign,
      cells.filter(({ fault }) => fault === campaign.fault.name),
    ),
  )
}

const codesOf = (campaigns: readonly Pick<Campaign, 'fault'>[]): string =>
  listed(campaigns.map(({ fault: { name } }) => `${faultCode(name)} ${name}`))

/** The table of locks: its head, to which `matrixLine` adds a lock. */
export const matrixTable = (
  faults: readonly string[],
  names: readonly string[],
  style: Style,
): SignTable => signTable(names, faults.map(faultCode), style)

/** One lock in the table of locks. */
export const matrixLine = (row: MatrixRow, table: SignTable): string =>
  `${table.line(row.algorithm.name, signsOf(row))}\n`

/** Classes in which the code of the lock failed, each with the command that shows it. */
const failuresOf = (
  { algorithm, campaigns }: MatrixRow,
  style: Style,
  asked: readonly string[],
): readonly string[] =>
  campaigns.flatMap(({ fault, result }) => {
    const [first] = result?.firstErrors ?? []
    if (result === undefined || first === undefined) return []
    const { seed, message } = first
    const text = `${fault.name}: the lock’s own code failed in ${countOf(result.errors, 'run')}, first with seed ${seed}: ${message}`
    return [
      ...indented(0, text, style, style.paint.bad),
      `  ${underLine(algorithm, fault.name, seed, asked)}`,
    ]
  })

/** The meaning of the signs in the table of locks, and the number of runs. */
export const matrixLegend = (rows: readonly MatrixRow[], style: Style): string => {
  const signs = rows.flatMap((row) => signsOf(row))
  const about = aboutOf(rows.flatMap(cellsOf).filter(({ verdict }) => verdict === 'violated'))
  const runs = `${runsOf(rows)} for each lock and fault class${recordedNote(rows)}`
  const notes =
    rows.length === 0
      ? []
      : [listed(signLegend(signs, style, { about })), codesOf(rows[0]?.campaigns ?? []), runs]
  return pageOf(notes.flatMap((note) => indented(0, note, style, style.paint.dim)))
}

/** Notes below the table of locks: where to find details, and the locks whose code failed. */
export const matrixNotes = (
  rows: readonly MatrixRow[],
  style: Style,
  asked: readonly string[],
): string => {
  const failures = rows.flatMap((row) => failuresOf(row, style, asked))
  const hint = 'for the guarantee and a counterexample, name one lock or use --format markdown'
  return pageOf([
    ...indented(0, hint, style, style.paint.dim),
    ...(failures.length === 0 ? [] : ['', ...failures]),
  ])
}

/** What a violation means for users, if the name of the guarantee does not say it clearly. */
const HARMS: { readonly [Guarantee in GuaranteeName]?: string } = {
  'exclusion/service': 'two clients at once',
  'exclusion/belief': 'two clients at once',
  'exclusion/validity': 'two clients at once',
  'exclusion/effect': 'two clients at once',
  'deadlock-freedom': 'nobody gets in',
  once: 'due work runs twice or not at all',
  agreement: 'participants disagree',
  blocking: 'participants are blocked',
}

/** What goes wrong with a lock and under which faults: `two clients at once under client-pause and clock-jump`. */
const harmsText = ({ campaigns }: MatrixRow, cells: readonly Cell[]): string => {
  const harmOf = ({ guarantee }: Cell): string => HARMS[guarantee] ?? `${guarantee} violated`
  const texts = [...new Set(cells.map(harmOf))].map((harm) => {
    const own = cells.filter((cell) => harmOf(cell) === harm)
    const faults = campaigns
      .map(({ fault }) => fault.name)
      .filter((name) => own.some(({ fault }) => fault === name))
    const note = own.some(({ decides }) => decides)
      ? ''
      : ' (the lock does not guarantee otherwise)'
    return `${harm} under ${listOf(faults)}${note}`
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
        : [signOfOutcome(outcome), conclusionText({ name: 'it', outcome, many: true })]
    const lead = `${signed(sign, style)}${gapBehind(sign)}${row.algorithm.name.padEnd(columns)}`
    return style.columns - SIGN_COLUMNS - columns < CONCLUSION_COLUMNS_MIN
      ? [lead.trimEnd(), ...indented(SIGN_COLUMNS, text, style)]
      : hanging(lead, text, style)
  })
  return pageOf(lines)
}

/** How many of the runs violated the guarantee; nothing if only a scenario did. */
const frequencyOf = ({ violated, runs, byRecordedSeed }: Cell): string => {
  const share = `, ${numeral(violated)} of ${countOf(runs, 'run')}`
  if (byRecordedSeed) return `${share}, but a recorded seed`
  return violated === 0 ? '' : share
}

/** One lock in full: each guarantee against each class, and the smallest run that violates it. */
export const matrixOfLock = (
  row: MatrixRow,
  style: Style,
  asked: readonly string[] = [],
): string => {
  const { paint } = style
  const { algorithm, campaigns } = row
  const cells = cellsOf(row)
  const lines = [...new Set(cells.map(({ guarantee }) => guarantee))].map((guarantee) => ({
    name: starred(algorithm, guarantee),
    signs: campaigns.map((campaign) =>
      signOfCell(
        campaign,
        cells.find((cell) => cell.guarantee === guarantee && cell.fault === campaign.fault.name),
      ),
    ),
  }))
  const table = signTable(
    lines.map(({ name }) => name),
    campaigns.map(({ fault }) => faultCode(fault.name)),
    style,
  )
  const landed = campaigns.map(
    ({ fault, result }) => `${fault.name} ${numeral(result?.landed ?? 0)}`,
  )
  const claims = algorithm.claims.length > 0
  const signs = lines.flatMap((line) => line.signs)
  const notes = [
    listed(signLegend(signs, style, { about: aboutOf(cells), claims })),
    codesOf(campaigns),
    `${runsOf([row])} for each fault class${recordedNote([row])}; more runs may find more. Faults that took effect: ${listed(landed)}`,
  ]
  const skipped = campaigns.flatMap(({ fault, skip }) =>
    skip === undefined ? [] : indented(2, `${fault.name}: ${skip}`, style),
  )
  const examples = examplesOf(row, asked).flatMap(({ cell, line }) => [
    `${cell.fault}: ${cell.guarantee}${frequencyOf(cell)}`,
    `  ${line}`,
  ])
  return pageOf([
    paint.strong(algorithm.name),
    table.head,
    ...lines.map(({ name, signs }) => table.line(name, signs)),
    '',
    ...notes.flatMap((note) => indented(0, note, style, paint.dim)),
    ...(skipped.length === 0 ? [] : ['', paint.dim('cannot happen:'), ...skipped]),
    ...(examples.length === 0 ? [] : ['', paint.dim('a counterexample of each:'), ...examples]),
    ...failuresOf(row, style, asked),
  ])
}
