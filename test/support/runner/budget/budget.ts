/** Prints the most expensive test files, and fails a run if its total or one of its tests is above the budget. */

import type { Reporter, TestModule } from 'vitest/node'
import { costLines, costOf, mergedWork, recordCosts, recordedCosts } from './costs.ts'
import type { CostTable } from './costs.ts'

/** Limits of the cost, which `costs.ts` defines. CPU time has none, because it depends on the machine. */
interface SuiteBudget {
  /** The projects of vitest that share it. */
  readonly projects: readonly string[]
  readonly total: number
  readonly perTest: number
}

/** Raise a number only with the reason in the commit. */
const BUDGETS: readonly SuiteBudget[] = [
  { projects: ['quick'], total: 8_500, perTest: 3_000 },
  { projects: ['long', 'isolated'], total: 3_700_000, perTest: 55_000 },
]

const SHOWN = 10

const numeral = (value: number): string => value.toLocaleString('en')
const allows = (limit: number): string =>
  `test/support/runner/budget/budget.ts allows ${numeral(limit)}`

/** If the total is above its limit: both numbers, and the files that have grown most. */
const excessOfAll = (costs: CostTable, total: number, limit: number): readonly string[] => {
  if (total <= limit) return []
  const recorded = recordedCosts()
  const grown = [...costs]
    .map(([file, { cost }]) => ({ file, by: cost - (recorded.get(file)?.cost ?? 0) }))
    .filter(({ by }) => by > 0)
    .sort((one, other) => other.by - one.by)
  return [
    `Over budget: the tests cost ${numeral(total)}; ${allows(limit)}.`,
    'Make a test cheaper (see CONTRIBUTING.md). These files have grown most:',
    ...grown.slice(0, SHOWN).map(({ file, by }) => `  +${numeral(by)}  ${file}`),
  ]
}

const excessesOfTests = (files: readonly TestModule[], limit: number): readonly string[] =>
  files
    .flatMap(({ children }) => [...children.allTests()])
    .flatMap((test) => {
      const { cost = 0 } = test.meta()
      const name = `${test.module.relativeModuleId}: ${test.fullName}`
      return cost > limit
        ? `Over budget: one test costs ${numeral(cost)}; ${allows(limit)}: ${name}`
        : []
    })

/** With RECORD_COSTS=1, it also updates `costs.txt`. */
export const budgetReporter = (budgets = BUDGETS): Reporter => ({
  onTestRunEnd(all) {
    for (const budget of budgets) {
      const files = all.filter(({ project }) => budget.projects.includes(project.name))
      const workIn = (file: TestModule) => file.meta().work ?? mergedWork([])
      const costs: CostTable = new Map(
        files.map((file) => [file.relativeModuleId, costOf(workIn(file))]),
      )
      const total = costOf(mergedWork(files.map(workIn)))
      if (costs.size > SHOWN) {
        const most = [...costs]
          .sort(([, one], [, other]) => other.cpuMs - one.cpuMs)
          .slice(0, SHOWN)
        const sums = [
          [`all ${costs.size} files`, total],
          ['budget', { cost: budget.total }],
        ] as const
        console.log(['The most expensive files:', ...costLines([...most, ...sums])].join('\n'))
      }
      const excesses = [
        ...excessOfAll(costs, total.cost, budget.total),
        ...excessesOfTests(files, budget.perTest),
      ]
      for (const line of excesses) console.error(line)
      if (excesses.length > 0) process.exitCode = 1
      if (process.env['RECORD_COSTS'] === '1') recordCosts(costs)
    }
  },
})
