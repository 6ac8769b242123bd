/** The search behind the table of locks: no random plan with the fault of a column ends worse than its cell says. */

import { describe, expect, inject, it } from 'vitest'
import { algorithms } from '#algorithms'
import { rowOf } from '../../../docs/generate/table-of-locks.ts'
import type { Plan } from '../../../runs/engine/plan/plan.ts'
import { planCommand } from '../../../runs/engine/plan/repeat.ts'
import { algorithmNamed } from '../../../runs/engine/plan/resolve.ts'
import { run } from '../../../runs/engine/runner/runner.ts'
import { columnNamed } from '../../../runs/plans/table/columns.ts'
import { tableLockOf } from '../../../runs/plans/table/measure-row.ts'
import { whyNotInTable } from '../../../runs/plans/table/table-lock.ts'
import type { TableLock } from '../../../runs/plans/table/table-lock.ts'
import type { TableCell } from '../../../runs/plans/table/table-row.ts'
import { randomRuns } from '../../support/runner/search/random-runs.ts'
import { randomPlanOf } from './random-plans.ts'

const RUNS = randomRuns({ ci: 10, search: 150 })
const FIRST_SEED = inject('isSearch') ? (inject('seed') % 1_000_000) * RUNS : 0

type Claim = Pick<TableCell, 'outcome' | 'waitMs'>

const isWorse = (plan: Plan, { outcome }: Claim): boolean =>
  run(plan).verdicts.some(
    ({ guarantee, verdict }) =>
      verdict === 'violated' &&
      (guarantee === 'exclusion/effect' ||
        guarantee === 'lost-update' ||
        (guarantee === 'deadlock-freedom' && outcome !== 'stuck')),
  )

/** The first of some random plans that ends worse than a cell claims. */
const worsePlan = (name: string, column: string, claim: Claim, runs: number, firstSeed = 0) => {
  const lock = tableLockOf(algorithmNamed(name)) as TableLock
  for (let seed = firstSeed; seed < firstSeed + runs; seed++) {
    const plan = randomPlanOf(lock, columnNamed(column), claim, seed)
    if (isWorse(plan, claim)) return plan
  }
  return undefined
}

describe('random plans with the fault of a column and the remedy of its cell', () => {
  const locks = algorithms.filter((lock) => whyNotInTable(lock) === undefined)

  it.each(locks.map(({ name }) => name))('end no worse for %s than its row says', (name) => {
    const row = rowOf(algorithmNamed(name))
    if ('skip' in row) throw new Error(row.skip)
    const worse = row.cells.flatMap((cell) => {
      const { column, outcome } = cell
      if (outcome === undefined || outcome === 'UNSAFE') return []
      const plan = worsePlan(name, column.name, cell, RUNS, FIRST_SEED)
      return plan === undefined ? [] : `${column.name} is not ${outcome}: ${planCommand(plan)}`
    })
    expect(worse).toEqual([])
  })

  it.each([
    ['redis-set-px', 'long-job', 'ok'],
    ['db-insert', 'holder-dies', 'ok'],
    ['zk-sequential', 'holder-pauses', 'ok'],
    ['redisson-lock', 'holder-cut-off', 'warned'],
    ['postgres-advisory', 'late-write', 'ok'],
    ['redis-set-px', 'server-restart', 'stuck'],
    ['redisson-multilock', 'server-dies', 'ok'],
    ['redis-set-px', 'clock-jumps', 'ok'],
  ] as const)('would refute that %s in the column %s is %s', (name, column, outcome) => {
    expect(worsePlan(name, column, { outcome }, 300)).toBeDefined()
  })
})
