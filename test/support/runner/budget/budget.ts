/** Prints the most expensive test files, and fails a run whose total is above its budget. */

import type { Reporter } from 'vitest/node'
import { costLines, recordCosts, recordedCosts, totalOf } from './costs.ts'
import type { CostTable, TestCost } from './costs.ts'

/** CPU time has no limit, because it depends on the machine. */
const LIMITED = ['events', 'processes', 'threads'] as const

interface SuiteBudget extends Pick<TestCost, (typeof LIMITED)[number]> {
  /** The projects of vitest that share it. */
  readonly projects: readonly string[]
}

/** A new test takes its time from another one. Raise a number only with the reason in the commit. */
const BUDGETS: readonly SuiteBudget[] = [
  { projects: ['quick'], events: 1_030_000, processes: 6, threads: 3 },
  { projects: ['long', 'isolated'], events: 241_000_000, processes: 414, threads: 350 },
]

const SHOWN = 10

/** For each total above its limit: both numbers, and the files that have grown most. */
const excessesOf = (costs: CostTable, budget: SuiteBudget): readonly string[] =>
  LIMITED.flatMap((measure) => {
    const total = totalOf([...costs.values()])[measure]
    if (total <= budget[measure]) return []
    const recorded = recordedCosts()
    const grown = [...costs]
      .map(([file, cost]) => ({ file, by: cost[measure] - (recorded.get(file)?.[measure] ?? 0) }))
      .filter(({ by }) => by > 0)
      .sort((one, other) => other.by - one.by)
    return [
      `Over budget: ${total.toLocaleString('en')} ${measure}; test/support/runner/budget/budget.ts allows ${budget[measure].toLocaleString('en')}.`,
      'Make a test cheaper (see CONTRIBUTING.md). These files have grown most:',
      ...grown.slice(0, SHOWN).map(({ file, by }) => `  +${by.toLocaleString('en')}  ${file}`),
    ]
  })

/** With RECORD_COSTS=1, it also updates `costs.txt`. */
export const budgetReporter = (budgets = BUDGETS): Reporter => ({
  onTestRunEnd(files) {
    for (const budget of budgets) {
      const costs: CostTable = new Map(
        files
          .filter(({ project }) => budget.projects.includes(project.name))
          .map((file) => [file.relativeModuleId, file.meta().cost ?? totalOf([])]),
      )
      if (costs.size > SHOWN) {
        const most = [...costs]
          .sort(([, one], [, other]) => other.cpuMs - one.cpuMs)
          .slice(0, SHOWN)
        const total = [`all ${costs.size} files`, totalOf([...costs.values()])] as const
        console.log(
          ['The most expensive files:', ...costLines([...most, total, ['budget', budget]])].join(
            '\n',
          ),
        )
      }
      const excesses = excessesOf(costs, budget)
      for (const line of excesses) console.error(line)
      if (excesses.length > 0) process.exitCode = 1
      if (process.env['RECORD_COSTS'] === '1') recordCosts(costs)
    }
  },
})
