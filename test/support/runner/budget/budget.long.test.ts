/** The budget counts what a test starts, and fails a run that is above it. */

import { dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { describe, expect, it } from 'vitest'
import { parsePlan } from '../../../../runs/engine/plan/plan.ts'
import { run } from '../../../../runs/engine/runner/runner.ts'
import { execute } from '../../helpers/outside-project.ts'
import { realModule } from '../../helpers/real-module.ts'
import { costOf, COUNTER, mergedWork } from './costs.ts'

const ROOT = join(import.meta.dirname, '../../../..')
const quoted = (path: string): string => JSON.stringify(join(ROOT, path))
const PLAN = { format: 'locksim-plan/1', algorithm: 'redlock' }

/** Runs vitest on a test that makes the same run itself, in a thread and in a process. */
const vitestWithin = (budget: object) => {
  const file = realModule({
    'run.mjs': `import { parsePlan, run } from '${pathToFileURL(join(ROOT, 'dist/bundle/core.js')).href}'
run(parsePlan(${JSON.stringify(PLAN)}))`,
    'one.test.mjs': `import { fork } from 'node:child_process'
import { once } from 'node:events'
import { Worker } from 'node:worker_threads'
import './run.mjs'
it('starts both', () => Promise.all([fork('run.mjs'), new Worker('./run.mjs')].map((one) => once(one, 'exit'))), 0)`,
    'vitest.config.mjs': `import { budgetReporter } from ${quoted('test/support/runner/budget/budget.ts')}
delete process.env.RECORD_COSTS
delete process.env.NODE_OPTIONS
export default { test: {
  name: 'one', globals: true, cache: false, server: { deps: { external: [/core.js/] } },
  execArgv: ['--require', ${JSON.stringify(COUNTER)}],
  globalSetup: [${quoted('test/support/runner/temporary-folder.ts')}],
  setupFiles: [${quoted('test/support/runner/budget/count-costs.ts')}],
  reporters: ['default', budgetReporter([${JSON.stringify({ projects: ['one'], ...budget })}])],
} }`,
  })
  return execute(
    dirname(file),
    process.execPath,
    [join(ROOT, 'node_modules/vitest/vitest.mjs'), 'run'],
    false,
  )
}

describe('a test run', () => {
  const events = 3 * run(parsePlan(PLAN)).events
  const { cost } = costOf({ own: { modelEvents: events, processes: 2, threads: 1 }, shared: {} })

  it('passes at its budget', () => {
    expect(vitestWithin({ total: cost, perTest: cost })).toMatchObject({ status: 0, err: '' })
  })

  it('fails above it, and names the file that has grown and the test that is too expensive', () => {
    const { status, err } = vitestWithin({ total: cost - 1, perTest: cost - 1 })
    const numeral = cost.toLocaleString('en')
    expect(err).toContain(`Over budget: the tests cost ${numeral};`)
    expect(err).toContain(`+${numeral}  one.test.mjs`)
    expect(err).toMatch(new RegExp(`one test costs ${numeral};.* one.test.mjs: starts both`))
    expect(status).toBe(1)
  })
})

describe('the cost', () => {
  const EVENTS = 1_000_000

  it('of an event of real code is 25 times that of a model', () => {
    const [real, model] = ['realEvents', 'modelEvents'].map(
      (name) => costOf({ own: { [name]: EVENTS }, shared: {} }).cost,
    )
    expect(real).toBe(25 * (model as number))
  })

  it('has a remembered result once, however many tests have used it', () => {
    const work = { own: {}, shared: { search: { modelEvents: EVENTS } } }
    expect(costOf(mergedWork([work, work]))).toEqual(costOf(work))
    expect(costOf(work).modelEvents).toBe(EVENTS)
  })
})
