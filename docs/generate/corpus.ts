/** `npm run corpus -- <lock> …`: adds a counterexample for each violated cell of the table, and records verdicts. `--texts` only renews texts. */

import { availableParallelism } from 'node:os'
import { isDeepStrictEqual } from 'node:util'
import type { AnyAlgorithm } from '#algorithms'
import { check } from '../../runs/commands/check/check-folder.ts'
import { drawPlan } from '../../runs/plans/random/draw.ts'
import { cellsOf } from '../../runs/commands/matrix/cells.ts'
import type { Cell } from '../../runs/commands/matrix/cells.ts'
import { parsePlan } from '../../runs/engine/plan/plan.ts'
import { nameFor } from '../../runs/files/record-file.ts'
import { recordedRow } from '../../runs/commands/matrix/recorded-table.ts'
import { Runner } from '../../runs/engine/runner/runner.ts'
import { counterexampleOf } from '../../runs/explain/shrink/explain.ts'
import type { Counterexample } from '../../runs/explain/shrink/counterexample.ts'
import { breaks, shrink } from '../../runs/explain/shrink/shrink-plan.ts'
import { changeRecord, CORPUS, locksAsked, ROOT } from './records.ts'
import type { ShownCells } from './records.ts'

/** The smallest counterexample for a cell, from the failing run in the table. */
const smallestOf = (
  algorithm: AnyAlgorithm,
  { guarantee, fault, failing }: Cell,
): Counterexample => {
  const drawn = drawPlan(algorithm, failing?.seed ?? 0, { under: fault })
  if ('skip' in drawn) throw new Error(`${algorithm.name} under ${fault}: ${drawn.skip}`)
  const { plan, minimal } = shrink(
    new Runner(algorithm),
    drawn,
    breaks(new Runner(algorithm), guarantee),
  )
  return counterexampleOf({ runner: new Runner(algorithm), guarantee, plan, minimal })
}

/** Two counterexamples are the same if this is equal: everything except the seed and its consequences. */
const essenceOf = ({ guarantee, plan }: Counterexample) => {
  const { seed: _seed, drawn: _drawn, ...rest } = plan
  return { guarantee, plan: rest }
}

/** Adds a counterexample for a cell, unless it has one. */
const showCell = (algorithm: AnyAlgorithm, cell: Cell): void =>
  changeRecord(algorithm.name, (record) => {
    const { guarantee, fault } = cell
    const cells = (record.table ?? {}) as ShownCells
    const counterexamples = new Map(Object.entries(record.counterexamples))
    const known = cells[guarantee]?.[fault]
    if (known !== undefined && counterexamples.has(known)) return record
    const counterexample = smallestOf(algorithm, cell)
    const essence = essenceOf(counterexample)
    const same = [...counterexamples].find(([, one]) => isDeepStrictEqual(essenceOf(one), essence))
    const name = same?.[0] ?? nameFor(counterexample, counterexamples)
    if (same === undefined) counterexamples.set(name, counterexample)
    return {
      ...record,
      counterexamples: Object.fromEntries(counterexamples),
      table: { ...cells, [guarantee]: { ...cells[guarantee], [fault]: name } },
    }
  })

/** Writes the sentences of recorded counterexamples again, after a change of wording. */
const renewTexts = (algorithm: AnyAlgorithm): void =>
  changeRecord(algorithm.name, (record) => ({
    ...record,
    counterexamples: Object.fromEntries(
      Object.entries(record.counterexamples).map(([name, recorded]) => {
        const { guarantee, minimal, hash } = recorded
        const plan = parsePlan(recorded.plan)
        const now = counterexampleOf({ runner: new Runner(algorithm), guarantee, plan, minimal })
        if (now.hash !== hash) throw new Error(`${algorithm.name}, ${name}: it is another run now`)
        return [name, { ...recorded, sentence: now.sentence, necessary: now.necessary }]
      }),
    ),
  }))

const main = async (locks: readonly AnyAlgorithm[]): Promise<void> => {
  for (const algorithm of locks) {
    const row = recordedRow(algorithm)
    if (row === undefined) {
      console.error(`${algorithm.name} has no row yet: npm run table -- ${algorithm.name}`)
      process.exit(2)
    }
    const violated = cellsOf(row).filter(({ verdict }) => verdict === 'violated')
    for (const cell of violated) showCell(algorithm, cell)
    console.log(`${algorithm.name}: ${violated.length} violated cells`)
  }
  const { changes } = await check({
    folder: CORPUS,
    workers: availableParallelism(),
    update: true,
    only: locks.map(({ name }) => name),
  })
  for (const { what, path, why } of changes) console.log(`${what} ${path}: ${why}`)
}

process.chdir(ROOT)
const words = process.argv.slice(2)
const names = words.filter((word) => word !== '--texts')
if (words.includes('--texts')) for (const algorithm of locksAsked(names)) renewTexts(algorithm)
else await main(locksAsked(names))
