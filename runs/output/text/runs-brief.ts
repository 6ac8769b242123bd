/** One run of each of several locks on one screen: how many failed, the main locks, the fault and the harm of each, the others, and the next command. */

import { countOf, titleOf } from '#checkers'
import { situationIn } from '../../engine/plan/repeat.ts'
import type { RunRequest } from '../../engine/plan/repeat.ts'
import { listed } from '../../engine/plan/wrap.ts'
import { wordsFor } from '../../engine/workloads/index.ts'
import { aboutOf, signed, signLegend, signOfOutcome, signOfViolated } from '../verdict-signs.ts'
import type { Sign } from '../verdict-signs.ts'
import { harmWords } from '../../explain/story/harm-words.ts'
import { mainLocksTable } from './main-locks-table.ts'
import { fitsScreen, hanging, indented, pageOf } from './style.ts'
import type { Style } from './style.ts'
import type { TableRow } from './table.ts'

/** The worst violation of safety in the run of a lock, or that of liveness. */
export interface ListedFailure {
  readonly row: TableRow
  readonly guarantee: string
  /** The names of the faults that it needs. */
  readonly cause: readonly string[]
}

interface Runs {
  readonly rows: readonly TableRow[]
  readonly failures: readonly ListedFailure[]
  readonly request: RunRequest
  /** The names of the locks that are shown first, even if they pass. */
  readonly main: readonly string[]
}

/** A line about one lock. */
interface Entry {
  readonly sign: Sign
  readonly name: string
  readonly text: string
}

/** With more locks than this, those that did not fail are only counted. */
const NAMED_MAX = 8

/** With less room beside the names, they are not aligned. */
const TEXT_COLUMNS_MIN = 40

/** Sets the list apart from the table of the main locks above it. */
const FAILURES_TITLE = 'all locks that failed, with the cause and the harm'

/** On a full screen, this title also takes the place of the line about `--full`. */
const DENSE_TITLE = 'failures: the lock, the cause and the harm (--full also shows the other locks)'

/** What is said of the other locks, in this order. */
const OTHERS: readonly (readonly [Sign, string])[] = [
  ['good', 'held'],
  ['aside', 'met all claims but failed an extra check'],
  ['unsure', 'inconclusive'],
  ['skipped', 'skipped'],
]

const signOfRow = (row: TableRow): Sign =>
  'outcome' in row ? signOfOutcome(row.outcome) : 'skip' in row ? 'skipped' : 'failed'

const failureEntry = ({ row, guarantee, cause }: ListedFailure): Entry => ({
  sign: signOfViolated([guarantee]),
  name: row.algorithm.name,
  text: `${cause.join(' + ') || 'no fault needed'}: ${harmWords(guarantee)}`,
})

const otherText = (row: TableRow): string => {
  if ('skip' in row) return `skipped: ${row.skip}`
  if ('error' in row) return row.error.split('\n')[0] ?? ''
  const { undocumented, whyInconclusive } = row.outcome
  const texts = [
    ...whyInconclusive
      .slice(0, 1)
      .map((why) => `inconclusive: ${why.replace(/^\S+(?= is )/, titleOf)}`),
    ...undocumented.slice(0, 1).map((one) => `violated ${one.guarantee} (undocumented)`),
  ]
  return texts.join('; ') || 'held'
}

const alignedLines = (entries: readonly Entry[], style: Style): readonly string[] => {
  const width = Math.max(...entries.map(({ name }) => name.length))
  const isNarrow = style.columns - width < TEXT_COLUMNS_MIN
  return entries.flatMap(({ sign, name, text }) =>
    isNarrow
      ? hanging(`${signed(sign, style)} `, `${name}  ${text}`, style)
      : hanging(`${signed(sign, style)} ${name.padEnd(width)}  `, text, style),
  )
}

/** Locks with the same fault and harm share an entry. */
const groupedLines = (entries: readonly Entry[], style: Style): readonly string[] =>
  [...new Map(entries.map(({ text, sign }) => [text, sign]))].flatMap(([text, sign]) => {
    const names = entries.filter((one) => one.text === text).map(({ name }) => name)
    return hanging(`${signed(sign, style)} `, `${text} (${listed(names)})`, style)
  })

/** The same with only the names of the locks that failed, apart from the main ones. */
const namedLines = (entries: readonly Entry[], { main }: Runs, style: Style): readonly string[] => {
  const others = entries.filter(
    ({ name, sign }) => !main.includes(name) && (sign === 'unsafe' || sign === 'stuck'),
  )
  const rest = entries.filter((entry) => !others.includes(entry))
  return [
    ...alignedLines(rest, style),
    ...[...new Set(others.map(({ sign }) => sign))].flatMap((sign) => {
      const names = others.filter((one) => one.sign === sign).map(({ name }) => name)
      return hanging(`${signed(sign, style)} `, listed(names), style)
    }),
  ]
}

const headline = ({ rows, request }: Runs, failed: number): string => {
  const { plan, seed = plan?.seed ?? 0 } = request
  const [noun = 'lock', another] = new Set(rows.map(({ algorithm }) => wordsFor(algorithm).noun))
  const all = countOf(rows.length, another === undefined ? noun : 'lock')
  const faults = situationIn(request, plan === undefined ? 'random faults' : 'this plan')
  const errors = rows.filter((row) => 'error' in row).length
  const notRun = errors === 0 ? '' : `; ${errors} ended with an error`
  return `${failed} of ${all} failed under ${faults} with seed ${seed}${notRun}.`
}

/** The counts of the locks without a line. A violation among them is that of a canary. */
const countLines = (rows: readonly TableRow[], style: Style): readonly string[] => {
  const counts = OTHERS.map(
    ([sign, words]) => [rows.filter((row) => signOfRow(row) === sign).length, words] as const,
  )
  const canaries = counts.reduce((left, [count]) => left - count, rows.length)
  const texts = [...counts, [canaries, 'faulty by design'] as const]
    .filter(([count]) => count > 0)
    .map(([count, words]) => `${count} ${words}`)
  return texts.length === 0 ? [] : hanging('others: ', listed(texts), style)
}

const closingLines = (
  { rows, failures, request, main }: Runs,
  style: Style,
  hasMore: boolean,
): readonly string[] => {
  const { dim } = style.paint
  const [next] = [
    ...rows.filter((row) => 'error' in row),
    ...failures.map(({ row }) => row).filter(({ algorithm }) => main.includes(algorithm.name)),
    ...failures.map(({ row }) => row),
    ...rows.filter((row) => signOfRow(row) !== 'good'),
    ...rows,
  ].filter((row) => 'repeat' in row)
  const caveat =
    (request.scenario ?? request.plan ?? request.column) === undefined
      ? 'each lock got different faults; to compare locks, use `describe`'
      : 'one run is evidence, not proof; `matrix` makes many'
  return [
    ...hanging(dim('note:   '), caveat, style),
    ...(hasMore ? hanging(dim('more:   '), '--full shows every lock and guarantee', style) : []),
    ...(next === undefined ? [] : [`${dim('next:')}   ${next.repeat}`]),
  ]
}

/** The page. To fit the screen, it drops the legend and blank lines, merges equal lines, or only names locks. No failure is left out. */
export const runsBrief = (runs: Runs, style: Style): string => {
  const { rows, failures } = runs
  const others = rows.filter((row) => !failures.some((failure) => failure.row === row))
  const main = runs.main.flatMap((name) => rows.filter((row) => row.algorithm.name === name))
  const ran = main.filter((row) => 'outcome' in row)
  const table = ran.length === 0 ? [] : mainLocksTable(ran, style)
  // The table does not show why a run is inconclusive, or a violation of another guarantee.
  const named = others.filter(
    (row) =>
      rows.length <= NAMED_MAX ||
      'error' in row ||
      (main.includes(row) && signOfRow(row) !== 'good'),
  )
  const counted = others.filter((row) => !named.includes(row) && !main.includes(row))
  const failed = failures.map(failureEntry)
  const entries = [
    ...failed.filter(({ sign }) => sign === 'unsafe'),
    ...failed.filter(({ sign }) => sign !== 'unsafe'),
    ...named.map((row) => ({
      sign: signOfRow(row),
      name: row.algorithm.name,
      text: otherText(row),
    })),
  ]
  const signs = failed.map(({ sign }) => sign)
  const legend = listed(signLegend(signs, style, { about: aboutOf(failures).slice(0, 1) }))
  const needsTitle = table.length > 0 && failed.length > 0
  const fullTitle = `${FAILURES_TITLE}${named.length === 0 ? '' : ', then notes on other locks'}:`
  const titled = (title: string, lines: readonly string[]) => [
    ...indented(0, title, style, style.paint.dim),
    ...lines,
  ]
  const page = (lines: readonly string[], isDense = false, hasMore = true): string =>
    [
      indented(0, headline(runs, rows.length - others.length), style, style.paint.strong),
      table,
      lines,
      [
        ...(isDense || legend === '' ? [] : indented(0, legend, style, style.paint.dim)),
        ...countLines(counted, style),
        ...closingLines(runs, style, hasMore),
      ],
    ]
      .filter((part) => part.length > 0)
      .map(pageOf)
      .join(isDense ? '' : '\n')
  const [aligned, grouped] = [alignedLines(entries, style), groupedLines(entries, style)]
  const shortest = table.length === 0 ? [] : [namedLines(entries, runs, style)]
  const pages = [aligned, grouped, ...shortest].flatMap((lines) => [
    ...(needsTitle
      ? [
          page(titled(fullTitle, lines)),
          page(titled(fullTitle, lines), true),
          page(titled(DENSE_TITLE, lines), true, false),
        ]
      : [page(lines)]),
    page(lines, true),
  ])
  return pages.find((one) => fitsScreen(one, style)) ?? pages.at(-1) ?? ''
}
