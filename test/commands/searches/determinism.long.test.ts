/** The same plan gives exactly the same run: twice in a row, recorded or not, and in fresh modules. */

import { describe, expect, inject, it } from 'vitest'
import { algorithms } from '#algorithms'
import type { AnyAlgorithm } from '#algorithms'
import { drawPlan } from '../../../runs/plans/random/draw.ts'
import type { Plan } from '../../../runs/engine/plan/plan.ts'
import { run } from '../../../runs/engine/runner/runner.ts'
import { planScenario, scenarios } from '../../../runs/plans/scenarios/index.ts'
import { seeds } from '../../support/helpers/seeds.ts'
import { randomRuns } from '../../support/runner/search/random-runs.ts'
import { noShortcutsInFile } from '../../support/runner/shortcuts/shortcuts.ts'

noShortcutsInFile()

const locks = algorithms.map((algorithm) => [algorithm.name, algorithm] as const)

const planned = (algorithm: AnyAlgorithm, count: number): readonly Plan[] =>
  scenarios.flatMap((scenario) =>
    seeds(count, inject('seed')).flatMap((seed) => {
      const plan = planScenario(scenario, algorithm, seed)
      return 'skip' in plan ? [] : [plan]
    }),
  )

const drawn = (algorithm: AnyAlgorithm, count: number): readonly Plan[] =>
  seeds(count, inject('seed')).map((seed) => drawPlan(algorithm, seed))

/** Everything about a run that can be compared. */
const outcomeOf = (plan: Plan, record?: () => void) => {
  const { hash, events, endedAtMs, why, landed, verdicts, measures } = run(
    plan,
    record === undefined ? {} : { record },
  )
  return { plan, hash, events, endedAtMs, why, landed, verdicts, measures }
}

/** The runs of each lock. */
const scenarioSeeds = randomRuns({ ci: 1, search: 2 })
const drawnPlans = randomRuns({ ci: 15, search: 50 })

describe.each(locks)('%s', (_name, algorithm) => {
  it('repeats every scenario, recorded or not', () => {
    for (const plan of planned(algorithm, scenarioSeeds)) {
      let lines = 0
      const first = outcomeOf(plan)
      expect(outcomeOf(plan, () => lines++)).toEqual(first)
      expect(lines).toBeGreaterThan(0)
    }
  })

  it('repeats random plans, recorded or not', () => {
    for (const plan of drawn(algorithm, drawnPlans)) {
      const first = outcomeOf(plan)
      expect(outcomeOf(plan, () => undefined)).toEqual(first)
    }
  })

  it('repeats a plan that was saved and read again', () => {
    for (const plan of drawn(algorithm, drawnPlans / 5)) {
      expect(run(JSON.parse(JSON.stringify(plan)) as Plan).hash).toBe(run(plan).hash)
    }
  })

  it('gives different runs for different seeds', () => {
    // If all messages take the same time, two seeds may give the same plan and the same run.
    const plans = drawn(algorithm, drawnPlans).filter(
      ({ network: { latencyMs } }) => latencyMs.maxMs > latencyMs.minMs,
    )
    const hashes = plans.map((plan) => run(plan).hash)
    expect(plans.length).toBeGreaterThan(drawnPlans / 5)
    expect(new Set(hashes).size).toBe(hashes.length)
  })

  it('does not depend on earlier runs', () => {
    const plans = drawn(algorithm, drawnPlans / 5)
    const forwards = plans.map((plan) => run(plan).hash)
    const backwards = plans.toReversed().map((plan) => run(plan).hash)
    expect(backwards.toReversed()).toEqual(forwards)
  })
})

describe('a fresh copy of every module', () => {
  it('gives the same hashes, so runs leave nothing behind that affects others', async () => {
    const plans = algorithms.flatMap((algorithm) => [
      ...planned(algorithm, 1),
      ...drawn(algorithm, 5),
    ])
    const hashes = plans.map((plan) => run(plan).hash)
    // This bundle shares no module with the other compiled files.
    const fresh = await import('locksim/core')
    expect(fresh.run).not.toBe(run)
    expect(plans.map((plan) => fresh.run(plan).hash)).toEqual(hashes)
  })
})
