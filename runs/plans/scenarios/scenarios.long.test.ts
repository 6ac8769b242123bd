/** Scenarios: each applies to a lock, or gives a reason why not. */

import { describe, expect, it } from 'vitest'
import { algorithms, isProtocol } from '#algorithms'
import { InputError } from '../../engine/plan/errors.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { lockSetupWith } from '../../engine/run/resolve-plan.ts'
import { run } from '../../engine/runner/runner.ts'
import { algorithmNamed } from '../../engine/plan/resolve.ts'
import { planScenario, scenarioNamed, scenarios } from './index.ts'

const planOf = (scenario: string, algorithm: string, overrides = {}): Plan => {
  const plan = planScenario(scenarioNamed(scenario), algorithmNamed(algorithm), 1, overrides)
  if ('skip' in plan) throw new Error(plan.skip)
  return plan
}

describe.each(scenarios.map((scenario) => [scenario.name, scenario] as const))(
  'scenario %s',
  (name, scenario) => {
    it('applies to most locks, and gives a reason for the others', () => {
      const kin = algorithms.filter(
        (algorithm) => isProtocol(algorithm) === (scenario.about === 'commits'),
      )
      const planned = algorithms.map((algorithm) => planScenario(scenario, algorithm, 1))
      const skips = planned.flatMap((plan) => ('skip' in plan ? [plan.skip] : []))
      for (const skip of skips) expect(skip).toMatch(/^it[s ]/)
      const plans = planned.flatMap((plan) => ('skip' in plan ? [] : [plan]))
      for (const plan of plans) {
        expect(plan).toMatchObject({ scenario: name, seed: 1 })
        const { why, remarks } = run(plan)
        expect(['finished', 'horizon']).toContain(why)
        expect(remarks.filter(({ kind }) => kind === 'ended-early')).toEqual([])
      }
      expect(plans.length).toBeGreaterThan(scenario.about === 'commits' ? 0 : kin.length / 2)
    })

    it('says that a lock has no servers only if that is true', () => {
      const without = algorithms.filter((algorithm) => {
        const plan = planScenario(scenario, algorithm, 1)
        return 'skip' in plan && plan.skip === 'it has no servers'
      })
      expect(without.flatMap((algorithm) => lockSetupWith(algorithm, {}).servers)).toEqual([])
    })

    it('has only faults that take effect', () => {
      const plans = ['redlock', 'redis-set-px', 'two-phase-commit', 'three-phase-commit']
        .map((lock) => planScenario(scenario, algorithmNamed(lock), 1))
        .flatMap((plan) => ('skip' in plan ? [] : [plan]))
      expect(plans.length).toBeGreaterThan(0)
      for (const plan of plans) {
        expect(run(plan).landed).toEqual(plan.faults.map((_fault, index) => index))
      }
    })
  },
)

describe('a scenario', () => {
  it('scales with the lease of the lock', () => {
    const [short, long] = [1_000, 20_000].map((ttlMs) =>
      planOf('gc-pause', 'redlock', { parameters: { ttlMs } }),
    )
    expect([short?.faults[0], long?.faults[0]]).toMatchObject([{ forMs: 1_500 }, { forMs: 30_000 }])
  })

  it('is overridden by the settings of the command line', () => {
    const plan = planOf('calm', 'redlock', {
      clients: 7,
      servers: 3,
      rounds: 9,
      fencing: 'all',
      parameters: { ttlMs: 77 },
    })
    expect(plan).toMatchObject({
      clients: 7,
      servers: 3,
      rounds: 9,
      store: { fencing: 'all' },
      parameters: { ttlMs: 77 },
    })
  })

  it('that does not exist is refused with the nearest name', () => {
    expect(() => scenarioNamed('gc-puase')).toThrow(InputError)
    expect(() => scenarioNamed('gc-puase')).toThrow(
      'there is no scenario "gc-puase" (did you mean gc-pause?); expected one of ',
    )
  })
})

describe.each([45_000, 58_000, 59_500, 60_000, 60_001, 600_000])('a lease of %i ms', (leaseMs) => {
  const lock = algorithmNamed('redis-set-px')
  const verdictsOf = (scenario: string, ttlMs: number) => {
    const plan = planScenario(scenarioNamed(scenario), lock, 0, { parameters: { ttlMs } })
    if ('skip' in plan) throw new Error(plan.skip)
    return run(plan).verdicts.map(({ guarantee, verdict }) => `${guarantee}: ${verdict}`)
  }

  it.each(['gc-pause', 'slow-holder', 'late-write', 'clock-jump'])(
    'gets the same verdicts under %s as one of ten seconds',
    (scenario) => {
      expect(verdictsOf(scenario, leaseMs)).toEqual(verdictsOf(scenario, 10_000))
    },
  )
})
