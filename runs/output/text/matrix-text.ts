/** The matrix on a terminal: every lock against every class of faults, or one lock class by class. */

import type { AnyAlgorithm } from '#algorithms'
import { countOf, isLiveness, numeral } from '#checkers'
import { cellsOf } from '../../commands/matrix/cells.ts'
import type { Campaign, Cell, MatrixRow } from '../../commands/matrix/cells.ts'
import { referenceOf } from '../../engine/plan/loaded.ts'
import { commandLine } from '../../engine/plan/repeat.ts'
import { listed } from '../../engine/plan/wrap.ts'
import { isClaimed } from '../../engine/run/outcome.ts'
import { lockSetupWith } from '../../engine/run/resolve-plan.ts'
import { aboutOf, signed, signLegend, signOf, signOfLock } from '../verdict-signs.ts'
import type { Sign } from '../verdict-signs.ts'
import type { SignTable } from './sign-table.ts'
import { harmWords } from '../../explain/story/harm-words.ts'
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
    ? ', plus the seeds that are known to fail'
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
const signsOf = (row: MatrixRow): readonly Sign[] => {
  const cells = cellsOf(row)
  return row.campaigns.map((campaign) =>
    signOfLock(
      campaign,
      cells.filter(({ fault }) => fault === campaign.fault.name),
    ),
  )
}

/** The line of one lock. */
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

/** Why the rows of a matrix must not be compared. */
export const NO_RANKING =
  'Do not read the rows as a ranking, because each lock gets jobs and faults that fit it. For example, only a lock that renews its lease gets jobs that outlast it, and no partition cuts off the store.'

/** The meaning of the signs in a matrix of several locks, and the number of runs. */
export const matrixLegend = (rows: readonly MatrixRow[], style: Style): string => {
  const signs = rows.flatMap((row) => signsOf(row))
  const about = aboutOf(rows.flatMap(cellsOf).filter(({ verdict }) => verdict === 'violated'))
  const runs = `${runsOf(rows)} for each lock and fault class${recordedNote(rows)}`
  const notes = rows.length === 0 ? [] : [listed(signLegend(signs, style, { about })), runs]
  return pageOf(notes.flatMap((note) => indented(0, note, style, style.paint.dim)))
}

/** Notes below a matrix of several locks: how to read it, where to find details, and the locks whose code failed. */
export const matrixNotes = (
  rows: readonly MatrixRow[],
  style: Style,
  asked: readonly string[],
): string => {
  const failures = rows.flatMap((row) => failuresOf(row, style, asked))
  const notes = [
    `${NO_RANKING} To compare locks, use \`describe\`, which runs the same tests on each.`,
    'To see which guarantee failed, and a run that shows it, run `matrix` with a single lock or add --format markdown.',
  ]
  return pageOf([
    ...notes.flatMap((note) => indented(0, note, style, style.paint.dim)),
    ...(failures.length === 0 ? [] : ['', ...failures]),
  ])
}

/** How many of the runs violated the guarantee. */
const frequencyOf = (
  { guarantee, violated, runs, byRecordedSeed, example }: Cell,
  inWords: boolean,
): string => {
  const what = inWords ? harmWords(guarantee) : guarantee
  if (byRecordedSeed)
    return `${what}: too rare for ${countOf(runs, 'run')}, but this seed shows it:`
  if (violated === 0 && example !== undefined)
    return `${what}: no random run showed it, but this run does:`
  return `${what}${inWords ? '' : ' was violated'} in ${numeral(violated)} of ${countOf(runs, 'run')}, e.g.`
}

const star = (algorithm: AnyAlgorithm, guarantee: string): string =>
  isClaimed(algorithm, guarantee) ? ' *' : ''

/** What one class of faults did to the guarantees, a clause for each sign. */
const resultsOf = (
  algorithm: AnyAlgorithm,
  { result, skip }: Campaign,
  cells: readonly Cell[],
  inWords: boolean,
): readonly (readonly [Sign, string])[] => {
  const names = (some: readonly Cell[]): string =>
    listed(some.map(({ guarantee }) => starred(algorithm, guarantee)))
  const harms = (some: readonly Cell[]): string =>
    listed(some.map(({ guarantee }) => `${harmWords(guarantee)}${star(algorithm, guarantee)}`))
  const violated = cells.filter(({ verdict }) => verdict === 'violated')
  if (result === undefined && violated.length === 0) return [['skipped', `cannot happen: ${skip}`]]
  const ofKinds = [false, true].flatMap((isStuck) => {
    const own = violated.filter(({ guarantee }) => isLiveness(guarantee) === isStuck)
    const [first] = own
    if (first === undefined) return []
    const sign = signOf(
      first,
      own.some(({ decides }) => decides),
    )
    const claimed = own.filter(({ guarantee }) => isClaimed(algorithm, guarantee))
    const isOutside = claimed.length > 0 && claimed.every((cell) => cell.isOutsideAssumptions)
    return [
      [
        sign,
        `violated${isOutside ? ', outside its assumptions' : ''}: ${(inWords ? harms : names)(own)}`,
      ] as const,
    ]
  })
  const unsure = cells.filter((cell) => cell.decides && signOf(cell, true) === 'unsure')
  const isHeld = violated.length === 0 && cells.some(({ verdict }) => verdict === 'held')
  return [
    ...(isHeld ? [['good', unsure.length > 0 ? 'the others held' : 'held'] as const] : ofKinds),
    ...(unsure.length > 0 ? [['unsure', `untested: ${names(unsure)}`] as const] : []),
  ].toSorted(([one], [other]) => Number(one === 'good') - Number(other === 'good'))
}

const SCOPES = ['tested', 'not tested under every fault', 'untested', 'not offered'] as const

type Scopes = readonly (readonly [(typeof SCOPES)[number], readonly string[]])[]

/** Which guarantees the lines of the classes are about: each is tested under all classes, under some, or under none. */
const scopesOf = (cells: readonly Cell[]): Scopes => {
  const ran = cells.filter(({ runs, verdict }) => runs > 0 || verdict === 'violated')
  const groupOf = (guarantee: string): string => {
    const own = ran.filter((cell) => cell.guarantee === guarantee)
    const tested = own.filter(({ verdict }) => verdict === 'held' || verdict === 'violated')
    if (tested.length > 0)
      return tested.length === own.length ? 'tested' : 'not tested under every fault'
    return own.every(({ verdict }) => verdict === 'not offered') ? 'not offered' : 'untested'
  }
  const guarantees = [...new Set(ran.map(({ guarantee }) => guarantee))]
  return SCOPES.map(
    (scope) => [scope, guarantees.filter((guarantee) => groupOf(guarantee) === scope)] as const,
  ).filter(([, own]) => own.length > 0)
}

const GUARANTEE_COLUMNS = 22

/** A line for each guarantee, with the harm that its violation does. */
const harmLines = (algorithm: AnyAlgorithm, scopes: Scopes, style: Style): readonly string[] => {
  const { dim } = style.paint
  return [
    ...indented(
      0,
      'The name of each guarantee, and what goes wrong if it is violated:',
      style,
      dim,
    ),
    ...scopes.flatMap(([scope, own]) =>
      own.flatMap((one) =>
        hanging(
          dim(`  ${starred(algorithm, one).padEnd(GUARANTEE_COLUMNS)}`),
          `${one === 'once' ? 'scheduled ' : ''}${harmWords(one)}${scope === 'tested' ? '' : ` (${scope})`}`,
          style,
          dim,
        ),
      ),
    ),
  ]
}

/** What the names of the classes leave out, for this lock. */
const classNotes = ({ algorithm }: MatrixRow, cells: readonly Cell[]): readonly string[] => {
  if (algorithm.peers !== undefined)
    return ['A partition holds messages back and then delivers them; lost-reply loses them.']
  const { groups, servers, parameters } = lockSetupWith(algorithm, {})
  const notes = [
    cells.some(({ fault, verdict }) => fault === 'none' && verdict === 'violated') &&
      'What is violated without faults also shows under faults that do not cause it.',
    algorithm.assumes?.includes('closed-connections') === true &&
      'client-crash includes a loss of power, which the server does not notice for a long time.',
    servers.length > 1 && 'One server crashes at a time.',
    groups.some(({ service }) => service === 'redis') &&
      'In server-crash, Redis keeps its data (appendfsync always); server-loss is a restart without the data.',
    (algorithm.fencing?.(parameters as never) ?? 'off') !== 'off' &&
      'In these runs the store refuses stale writes.',
  ].filter((note) => note !== false)
  return notes.length === 0 ? [] : [notes.join(' ')]
}

const ONLY_RANDOM =
  'These are random runs with work that fits this lock, so they do not rank it. To compare locks under the same faults, use `describe`.'

/** With less room beside the names of the classes, each result begins below its name. */
const RESULT_COLUMNS_MIN = 36

/**
 * One lock in full: for each class, the guarantees that it violates, and a run that shows it. `inWords` names the harm instead of each
 * guarantee. It is not the default, because programs written against a release look for the names.
 */
export const matrixOfLock = (
  row: MatrixRow,
  style: Style,
  asked: readonly string[] = [],
  { inWords = false } = {},
): string => {
  const { paint } = style
  const { algorithm, campaigns } = row
  const cells = cellsOf(row)
  const examples = examplesOf(row, asked)
  const longest = Math.max(...campaigns.map(({ fault }) => fault.name.length)) + 2
  const isNarrow = style.columns - longest < RESULT_COLUMNS_MIN
  const indent = isNarrow ? 2 : longest
  const signs: Sign[] = []
  const lines = campaigns.flatMap((campaign) => {
    const { name } = campaign.fault
    const own = cells.filter(({ fault }) => fault === name)
    const results = resultsOf(algorithm, campaign, own, inWords).flatMap(([sign, text], index) => {
      const lead = (index === 0 && !isNarrow ? name : '').padEnd(indent)
      signs.push(sign)
      return hanging(`${lead}${signed(sign, style)} `, text, style)
    })
    const example = examples.find(({ cell }) => cell.fault === name)
    return [
      ...(isNarrow || results.length === 0 ? [name] : []),
      ...results,
      ...(example === undefined
        ? []
        : [
            ...indented(indent + 2, frequencyOf(example.cell, inWords), style, paint.dim),
            ' '.repeat(Math.max(2, Math.min(indent + 2, style.columns - example.line.length))) +
              paint.dim(example.line),
          ]),
    ]
  })
  const landed = campaigns.flatMap(({ fault, result }) =>
    result === undefined || fault.kinds.length === 0
      ? []
      : `${fault.name} ${numeral(result.landed)}`,
  )
  const claims = algorithm.claims.length > 0
  const violations = signs.filter((sign) => !['good', 'skipped', 'unsure'].includes(sign))
  const legend = signLegend(violations, style, {
    about: aboutOf(cells),
    claims: claims && !inWords,
  })
  const notes = [
    ...classNotes(row, cells),
    ...(row.examples === undefined ? [ONLY_RANDOM] : []),
    `${runsOf([row])} for each fault class${recordedNote([row])}; more runs may find more.${landed.length === 0 ? '' : ` Number of faults that took effect: ${listed(landed)}`}`,
  ]
  return pageOf([
    paint.strong(algorithm.name),
    ...lines,
    '',
    ...(legend.length === 0 ? [] : indented(0, listed(legend), style, paint.dim)),
    ...harmLines(algorithm, scopesOf(cells), style),
    ...notes.flatMap((note) => indented(0, note, style, paint.dim)),
    ...failuresOf(row, style, asked),
  ])
}
