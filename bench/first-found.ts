/** `npm run first-found`: measures how soon `fuzz` finds known violations, in runs and seconds; writes docs/reference/first-found.md. */

import { execFileSync } from 'node:child_process'
import { appendFileSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { Piscina } from 'piscina'
import type { FirstFinds, FirstFoundTask } from './first-found-task.ts'
import { numeral } from '#checkers'
import type { GuaranteeName } from '#checkers'
import { cellsOf } from '../runs/commands/matrix/cells.ts'
import { recordedRows } from '../docs/generate/records.ts'

const PAGE = fileURLToPath(new URL('../../docs/reference/first-found.md', import.meta.url))
/** The results so far. The same command continues from here. */
const SO_FAR = fileURLToPath(new URL('../../.first-found.jsonl', import.meta.url))
const SEEDS_BY_DEFAULT = 20
const RUNS_MAX = 20_000

/** Every lock with the guarantees that the table shows as violated. */
const knownBreaks = (): readonly { algorithm: string; guarantees: readonly GuaranteeName[] }[] =>
  recordedRows().flatMap((row) => {
    const broken = cellsOf(row).filter(({ verdict }) => verdict === 'violated')
    const guarantees = [...new Set(broken.map(({ guarantee }) => guarantee))]
    return guarantees.length === 0 ? [] : [{ algorithm: row.algorithm.name, guarantees }]
  })

const median = (values: readonly number[]): number => {
  const sorted = [...values].sort((one, other) => one - other)
  const middle = Math.floor(sorted.length / 2)
  return sorted.length % 2 === 1
    ? (sorted[middle] as number)
    : ((sorted[middle - 1] as number) + (sorted[middle] as number)) / 2
}

/** One line of the page. A violation that was not found counts as if it needed more runs than the limit. */
interface Row {
  readonly algorithm: string
  readonly guarantee: string
  readonly runs: number
  readonly most: number
  readonly seconds: number
  readonly missed: number
}

const rowsOf = (all: readonly FirstFinds[]): readonly Row[] =>
  knownBreaks()
    .flatMap(({ algorithm, guarantees }) => {
      const finds = all.filter((one) => one.algorithm === algorithm)
      if (finds.length === 0) return []
      return guarantees.map((guarantee): Row => {
        const runs = finds.map(({ found }) => found[guarantee]?.run ?? Infinity)
        const seconds = finds.map(({ found }) => found[guarantee]?.seconds ?? Infinity)
        return {
          algorithm,
          guarantee,
          runs: median(runs),
          most: Math.max(...runs),
          seconds: median(seconds),
          missed: runs.filter((run) => run === Infinity).length,
        }
      })
    })
    .sort((one, other) => other.runs - one.runs || (one.algorithm < other.algorithm ? -1 : 1))

const runsText = (runs: number): string =>
  Number.isFinite(runs) ? numeral(Math.round(runs)) : `> ${numeral(RUNS_MAX)}`

const secondsText = (seconds: number): string =>
  Number.isFinite(seconds) ? seconds.toFixed(2) : '–'

/** The measured commit with its date, such as `4b814e0a (2026-11-21)`. */
const commit = (): string =>
  execFileSync('git', ['log', '-1', '--format=%h (%cs)'], { encoding: 'utf8' }).trim()

const pageOf = (rows: readonly Row[], seeds: number): string => {
  const typical = median(rows.map(({ runs }) => runs))
  const worst = Math.max(...rows.map(({ runs }) => runs))
  return [
    '# How soon `fuzz` finds known violations',
    '',
    `For each lock and guarantee that [the table](locks.md) shows as violated, this page gives the first run of \`fuzz\` that violates it, from a`,
    `cold start, on one thread. The figures are medians over ${seeds} base seeds; a campaign ends after ${numeral(RUNS_MAX)} runs.`,
    '',
    `Measured by \`npm run first-found\` with commit ${commit()} on Node ${process.versions.node}. Another commit may have other plans and another table.`,
    '',
    `- There are ${numeral(rows.length)} pairs of lock and guarantee. The median pair takes ${runsText(typical)} runs.`,
    `- The slowest pair takes ${runsText(worst)} runs.`,
    '',
    '| lock | guarantee | runs | seconds | slowest seed | not found |',
    '|---|---|--:|--:|--:|--:|',
    ...rows.map(
      ({ algorithm, guarantee, runs, seconds, most, missed }) =>
        `| ${algorithm} | ${guarantee} | ${runsText(runs)} | ${secondsText(seconds)} | ${runsText(most)} | ${missed === 0 ? '' : missed} |`,
    ),
    '',
  ].join('\n')
}

const doneBefore = (): readonly FirstFinds[] =>
  existsSync(SO_FAR)
    ? readFileSync(SO_FAR, 'utf8')
        .split('\n')
        .flatMap((line) => {
          try {
            return [JSON.parse(line) as FirstFinds]
          } catch {
            return []
          }
        })
    : []

const main = async (seeds: number, locks: readonly string[], page: string): Promise<void> => {
  const before = doneBefore()
  const pool = new Piscina<FirstFoundTask, FirstFinds>({
    filename: new URL('./first-found-task.js', import.meta.url).href,
    name: 'findFirst',
    maxThreads: availableParallelism(),
  })
  const tasks = knownBreaks()
    .filter(({ algorithm }) => locks.length === 0 || locks.includes(algorithm))
    .flatMap((lock) =>
      Array.from({ length: seeds }, (_, seed) => ({ ...lock, seed, runsMax: RUNS_MAX })),
    )
  const all = await Promise.all(
    tasks.map(async (task) => {
      const known = before.find(
        ({ algorithm, seed }) => algorithm === task.algorithm && seed === task.seed,
      )
      if (known !== undefined) return known
      const finds = await pool.run(task)
      appendFileSync(SO_FAR, `${JSON.stringify(finds)}\n`)
      const missing = task.guarantees.filter((guarantee) => finds.found[guarantee] === undefined)
      const said = missing.length === 0 ? '' : `, without ${missing.join(', ')}`
      console.log(
        `${finds.algorithm} seed ${finds.seed}: ${finds.runs} runs, ${finds.seconds} s${said}`,
      )
      return finds
    }),
  )
  await pool.destroy()
  writeFileSync(page, pageOf(rowsOf(all), seeds))
  // All results are on the page, so the next time starts again.
  if (locks.length === 0) rmSync(SO_FAR, { force: true })
}

const { values, positionals } = parseArgs({
  options: { seeds: { type: 'string' }, page: { type: 'string' } },
  allowPositionals: true,
})
await main(
  values.seeds === undefined ? SEEDS_BY_DEFAULT : Number(values.seeds),
  positionals,
  values.page ?? PAGE,
)
