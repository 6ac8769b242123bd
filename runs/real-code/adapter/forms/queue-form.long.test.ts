/** Queues whose workers poll, so that the first worker need not get the first job. */

import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import type { AnyLock } from '#algorithms'
import { realModule } from '../../../../test/support/helpers/real-module.ts'
import type { Plan } from '../../../engine/plan/plan.ts'
import { outcomeOf } from '../../../engine/run/outcome.ts'
import { run } from '../../../engine/runner/runner.ts'
import { planScenario, scenarioNamed } from '../../../plans/scenarios/index.ts'
import { loadAlgorithms } from '../../../user-code/load/load-locks.ts'

const QUEUE = readFileSync('test/answers/locks/polling-queue.sim.mjs', 'utf8')

describe.each([
  ['every second', QUEUE],
  ['every 7 s', QUEUE.replace('1_000', '7_000')],
  ['at random times', QUEUE.replace('1_000', '1_000 + Math.random() * 2_000')],
  ['after a slow start', QUEUE.replace('start()', 'setTimeout(poll, 8_000)')],
])('a queue with a lease of 30 s whose workers poll %s', (_when, source) => {
  const load = async () =>
    (await loadAlgorithms([realModule({ 'queue.sim.mjs': source })]))[0] as AnyLock

  it('is taken over when the lease of the crashed worker has expired', async () => {
    const takeoverMs = (await load()).realCode?.observed.jobQueue?.takeoverMs
    expect(takeoverMs).toBeGreaterThanOrEqual(30_000)
    expect(takeoverMs).toBeLessThan(40_000)
  })

  it.each(['gc-pause', 'slow-holder', 'pause-after-check'])(
    'loses a write under %s',
    async (name) => {
      const lock = await load()
      for (let seed = 0; seed < 5; seed++) {
        const { broken } = outcomeOf(
          lock,
          run(planScenario(scenarioNamed(name), lock, seed) as Plan),
        )
        expect(broken.map(({ guarantee }) => guarantee)).toContain('exclusion/effect')
      }
    },
  )
})

describe('a handler for SIGTERM', () => {
  it('is noticed if the first job comes after many leases', async () => {
    const source = QUEUE.replace('30000', '500')
      .replace('1_000', '100')
      .replace('start()', `setTimeout(poll, 9_000); process.on('SIGTERM', () => {})`)
    expect(await loadAlgorithms([realModule({ 'queue.sim.mjs': source })])).toMatchObject([
      { reactsToStop: true },
    ])
  })
})
