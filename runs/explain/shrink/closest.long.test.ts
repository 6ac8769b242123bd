/** The closest run that did not fail: it differs in one thing, and really violates nothing that the other run violated. */

import { describe, expect, it } from 'vitest'
import { algorithms } from '#algorithms'
import type { AnyAlgorithm, AnyLock } from '#algorithms'
import { parsePlan, PLAN_FORMAT } from '../../engine/plan/plan.ts'
import type { Plan, PlanInput } from '../../engine/plan/plan.ts'
import { algorithmNamed } from '../../engine/plan/resolve.ts'
import { outcomeOf } from '../../engine/run/outcome.ts'
import { run } from '../../engine/runner/runner.ts'
import { planScenario, scenarioNamed, scenarios } from '../../plans/scenarios/index.ts'
import { closestHeld } from './closest.ts'

const violatedBy = (algorithm: AnyAlgorithm, plan: Plan): readonly string[] =>
  run(plan, { algorithm }).verdicts.flatMap(({ guarantee, verdict }) =>
    verdict === 'violated' ? [guarantee] : [],
  )

const planOf = (lock: string, scenario: string): Plan => {
  const plan = planScenario(scenarioNamed(scenario), algorithmNamed(lock), 42)
  if ('skip' in plan) throw new Error(plan.skip)
  return plan
}

const differenceOf = (plan: Plan, guarantee = 'exclusion/effect'): string | undefined =>
  closestHeld(algorithmNamed(plan.algorithm), plan, guarantee)?.difference

/** The fields of the document that differ. */
const changedFields = (one: Plan, other: Plan): readonly string[] =>
  [...new Set([...Object.keys(one), ...Object.keys(other)])].filter(
    (name) => JSON.stringify(one[name as keyof Plan]) !== JSON.stringify(other[name as keyof Plan]),
  )

const pairs = algorithms.flatMap((algorithm) =>
  scenarios.map((scenario) => ({ algorithm, scenario })),
)

/** Scenarios that make a lock violate something, with the first guarantee that it violates. */
const failures = pairs.flatMap(({ algorithm, scenario }) => {
  const plan = planScenario(scenario, algorithm, 42)
  if ('skip' in plan) return []
  const violated = violatedBy(algorithm, plan)
  const [guarantee] = violated
  const name = `${algorithm.name}, ${scenario.name}`
  return guarantee === undefined ? [] : [{ name, algorithm, plan, guarantee, violated }]
})

describe('the closest run that did not fail', () => {
  it('of a client that is paused for longer than its lease has a shorter pause, in which both clients still compete', () => {
    const plan = planOf('redlock', 'gc-pause')
    const closest = closestHeld(algorithmNamed('redlock'), plan, 'exclusion/effect')
    expect(closest?.difference).toMatch(/^client-1 is paused for 10[.,]\d+ m?s instead of 15 s$/)
    const { verdicts } = run(closest?.plan ?? plan)
    expect(verdicts.find(({ guarantee }) => guarantee === 'exclusion/effect')?.verdict).toBe('held')
  })

  it('exists for almost every scenario and lock, differs in one field, and violates nothing that was violated', () => {
    const found = failures.flatMap(({ name, algorithm, plan, guarantee, violated }) => {
      const closest = closestHeld(algorithm, plan, guarantee)
      return closest === undefined ? [] : [{ name, algorithm, plan, violated, closest }]
    })
    const wrong = found.flatMap(({ name, algorithm, plan, violated, closest }) => {
      const result = run(closest.plan, { algorithm })
      const still = violatedBy(algorithm, closest.plan).filter((one) => violated.includes(one))
      const isRight =
        still.length === 0 &&
        outcomeOf(algorithm, result).broken.length === 0 &&
        changedFields(plan, closest.plan).length === 1 &&
        !/undefined|NaN|\b0 ms/.test(closest.difference)
      return isRight ? [] : [`${name}: ${closest.difference}`]
    })
    expect(wrong).toEqual([])
    expect(failures.length).toBeGreaterThan(200)
    expect(found.length / failures.length).toBeGreaterThan(0.95)
  })

  it.each([
    ['redis-set-px', 'crash-restart', 'without the crash'],
    ['redis-set-px', 'slow-holder', /^a lease of 1[12](\.\d)? s instead of 10 s$/],
    [
      'redis-set-px',
      'clock-jump',
      /^the wall clock of redis is set forward by 5 s instead of 9 s$/,
    ],
    [
      'redis-set-px',
      'late-write',
      /^"write" from client-1 to store is delayed by 9\.\d s instead of 30 s$/,
    ],
    [
      'redis-set-px',
      'rate-drift',
      /^the clocks of redis drift by 10,\d00 ppm instead of 20,000 ppm$/,
    ],
    ['mysql-get-lock', 'failover', /^work of [\d.,]+ m?s instead of 9\.9 s$/],
    ['majority-commit', 'commit-calm', 'with seed 43'],
  ])('of %s under %s is %s', (lock, scenario, expected) => {
    const guarantee = lock === 'majority-commit' ? 'agreement' : 'exclusion/effect'
    expect(differenceOf(planOf(lock, scenario), guarantee)).toMatch(expected)
  })

  const planWith = (input: Partial<PlanInput>): Plan =>
    parsePlan({ format: PLAN_FORMAT, algorithm: 'redis-setnx-getset', ...input })

  it('says which fault is left out if there are several of its kind', () => {
    const crash = { kind: 'crash', losesDisk: true, forMs: 1 } as const
    const plan = planWith({
      algorithm: 'redis-set-px',
      workload: { workMs: 5_000 },
      faults: [
        { ...crash, node: 'client-2', at: 9_000 },
        { ...crash, node: 'redis', at: 1_000 },
      ],
    })
    expect(differenceOf(plan)).toBe('without the second crash')
  })

  it('has a smaller error of a clock that is wrong from the start', () => {
    const plan = planWith({
      clocks: { 'client-2': { offsetMs: 61_000 } },
      workload: { startMs: [0, 1_000], workMs: 5_000 },
    })
    expect(differenceOf(plan)).toMatch(
      /^the wall clock of client-2 is ahead by [\d.]+ s instead of 61 s$/,
    )
  })

  it('is none in which the lock’s own code fails', () => {
    const lock = algorithmNamed('redis-set-px') as AnyLock
    const strict: AnyLock = {
      ...lock,
      name: 'strict',
      acquire(me, parameters) {
        const { ttlMs } = parameters as { readonly ttlMs: number }
        if (ttlMs !== 10_000) throw new TypeError('no other lease')
        return lock.acquire(me, parameters)
      },
    }
    const plan = planOf('redis-set-px', 'slow-holder')
    expect(closestHeld(strict, plan, 'exclusion/effect')?.difference).toMatch(/^work of /)
  })

  it('does not exist if the run did not fail, or if the clients never exclude each other', () => {
    expect(differenceOf(planOf('redlock', 'calm'))).toBeUndefined()
    expect(differenceOf(planOf('no-lock', 'calm'))).toBeUndefined()
  })
})
