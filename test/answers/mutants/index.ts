/** Changes one line of a lock or service at a time, and lists which guarantee detects the change; with `--fuzz`, without hints. */

import { wrap } from '../../../runs/engine/plan/wrap.ts'
import { fuzz } from './fuzzed.ts'
import { kill } from './kill.ts'
import type { Killing } from './kill.ts'
import { families } from './list.ts'
import type { AnyMutant } from './mutant.ts'
import { watch } from '../../support/runner/watchdog.ts'

const MARKS = { killed: '✓', equivalent: '≡', survived: '✗', unfit: '!' } as const
const FAULT_COLUMNS = 37
/** The share of all mutants that `--fuzz` has to find. */
const FUZZED_SHARE = 0.9
const GUARANTEE_COLUMNS = 19
const RUN_COLUMNS = 21

/** Cells side by side, each wrapped to its own width. */
const row = (...cells: readonly (readonly [text: string, columns: number])[]): string => {
  const wrapped = cells.map(([text, columns]) => wrap(text, columns - 1))
  const lines = Array.from({ length: Math.max(...wrapped.map(({ length }) => length)) }, (_, at) =>
    cells.map(([, columns], cell) => (wrapped[cell]?.[at] ?? '').padEnd(columns)).join(''),
  )
  return lines.map((line) => line.trimEnd()).join('\n')
}

const line = ({ fault }: AnyMutant, killing: Killing): string => {
  const mark = [MARKS[killing.outcome], 2] as const
  return killing.outcome === 'killed'
    ? row(mark, [fault, FAULT_COLUMNS], [killing.by, GUARANTEE_COLUMNS], [killing.run, RUN_COLUMNS])
    : row(
        mark,
        [fault, FAULT_COLUMNS],
        [`${killing.outcome}: ${killing.why}`, GUARANTEE_COLUMNS + RUN_COLUMNS],
      )
}

const countUp = (counts: Map<string, number>, name: string): void => {
  counts.set(name, (counts.get(name) ?? 0) + 1)
}

/** Counts as text, the highest first. */
const countsText = (counts: ReadonlyMap<string, number>): string =>
  wrap(
    [...counts]
      .sort(([, one], [, other]) => other - one)
      // Keeps a name and its number on one line.
      .map(([name, count]) => `${name}\u00a0${count}`)
      .join(', '),
    78,
  )
    .map((each) => `  ${each.replaceAll('\u00a0', ' ')}`)
    .join('\n')

const main = async (words: readonly string[]): Promise<number> => {
  const isFuzz = words.includes('--fuzz')
  const wanted = words.filter((word) => word !== '--fuzz')
  const began = performance.now()
  const outcomes = new Map<string, number>()
  const guarantees = new Map<string, number>()
  const files = new Map<string, number>()
  for (const { title, mutants } of families) {
    const chosen = mutants.filter(
      ({ file, fault }) =>
        wanted.length === 0 || wanted.some((word) => `${title} ${file} ${fault}`.includes(word)),
    )
    if (chosen.length === 0) continue
    console.log(`\n${title}\n`)
    let file = ''
    for (const mutant of chosen.toSorted((one, other) => (one.file < other.file ? -1 : 1))) {
      if (mutant.file !== file) console.log(`  in ${mutant.file}`)
      ;({ file } = mutant)
      if (!isFuzz) watch(`the mutant "${mutant.fault}"`)
      const killing = await (isFuzz ? fuzz(mutant) : kill(mutant))
      console.log(line(mutant, killing))
      countUp(outcomes, killing.outcome)
      if (killing.outcome !== 'killed') continue
      countUp(guarantees, killing.by)
      countUp(files, mutant.file)
    }
  }
  const seconds = (performance.now() - began) / 1_000
  console.log(`\nKilled, by guarantee:\n${countsText(guarantees)}`)
  console.log(`\nKilled, by file:\n${countsText(files)}`)
  console.log(`\nMutants, in ${seconds.toFixed(0)} s:\n${countsText(outcomes)}`)
  const found = outcomes.get('killed') ?? 0
  const survived = outcomes.get('survived') ?? 0
  // Without hints not all can be found: some need settings or times that no drawn plan has.
  const isEnough = isFuzz ? found / (found + survived) >= FUZZED_SHARE : survived === 0
  return isEnough && !outcomes.has('unfit') && outcomes.size > 0 ? 0 : 1
}

// The reader may close the pipe early.
process.stdout.on('error', () => process.exit(1))
process.exitCode = await main(process.argv.slice(2))
