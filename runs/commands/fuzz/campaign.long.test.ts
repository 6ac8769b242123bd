/** Campaigns: sums that can be added in any order, plans that depend only on their number, and errors that do not stop other runs. */

import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { defineAlgorithm } from '#algorithms'
import type { AnyAlgorithm } from '#algorithms'
import type { GuaranteeName } from '#checkers'
import { sleep } from '#sim'
import { planFor } from '../../plans/random/request.ts'
import { run, Runner } from '../../engine/runner/runner.ts'
import { algorithmNamed } from '../../engine/plan/resolve.ts'
import { PART_RUNS, partsOf, planOfRun, runCampaign } from './campaign.ts'
import { runNaming } from './name-failures.ts'
import { addSum, emptySum } from './sum.ts'
import type { CampaignSum } from './sum.ts'

const lock = algorithmNamed('redis-blind-delete')
const SOURCE = { seed: 5 }

const sumOf = (parts: readonly CampaignSum[]): CampaignSum => {
  const whole = emptySum()
  for (const part of parts) addSum(whole, part)
  return whole
}

/** With its failures named. */
const naming = (from: number, to: number): CampaignSum =>
  runNaming(new Runner(lock), SOURCE, { from, to }, undefined)

const clumsy = defineAlgorithm({
  name: 'clumsy',
  summary: 'fails now and then',
  sources: ['this test'],
  claims: [],
  needs: {},
  parameters: {},
  gives: () => ({ token: false, validity: false }),
  leaseMs: () => 1_000,
  *acquire(me) {
    yield* sleep(1)
    if (me.jitterMs(20) === 0) throw new Error('slipped')
    return {}
  },
  *release() {
    yield* sleep(1)
    return 'ok'
  },
  holders: () => [],
}) as unknown as AnyAlgorithm

describe('a campaign', () => {
  const parts = Array.from({ length: 8 }, (_, index) =>
    runCampaign(new Runner(lock), SOURCE, { from: index * 10, to: index * 10 + 10 }),
  )

  it('is the sum of its parts, in whatever order they are added', () => {
    const whole = runCampaign(new Runner(lock), SOURCE, { from: 0, to: 80 })
    expect(whole.runs).toBe(80)
    expect(Object.keys(whole.guarantees)).toContain('exclusion/effect')
    fc.assert(
      fc.property(fc.shuffledSubarray(parts, { minLength: parts.length }), (shuffled) => {
        expect(sumOf(shuffled)).toEqual(whole)
      }),
      { numRuns: 30 },
    )
  })

  it.each(['redlock', 'redisson-fair', 'zk-sequential', 'db-insert-reentrant', 'majority-commit'])(
    'of %s comes to the same for a guarantee that alone is checked',
    (name) => {
      const algorithm = algorithmNamed(name)
      const runs = { from: 0, to: 20 }
      const { guarantees } = runCampaign(new Runner(algorithm), SOURCE, runs)
      for (const guarantee of Object.keys(guarantees) as GuaranteeName[]) {
        const alone = runCampaign(new Runner(algorithm), SOURCE, { ...runs, checked: [guarantee] })
        expect(alone.guarantees).toEqual({ [guarantee]: guarantees[guarantee] })
      }
    },
  )

  it('can be added in groups', () => {
    const groups = [parts.slice(0, 3), parts.slice(3, 4), parts.slice(4)].map(sumOf)
    expect(sumOf(groups)).toEqual(sumOf(parts))
  })

  it('goes through JSON unchanged', () => {
    const read = JSON.parse(JSON.stringify(parts[0])) as CampaignSum
    expect(sumOf([read, ...parts.slice(1)])).toEqual(sumOf(parts))
  })

  it('keeps the endings of failures, in whatever order its parts are added', () => {
    const named = [0, 1, 2].map((part) => naming(part * PART_RUNS, part * PART_RUNS + 60))
    const whole = sumOf(named)
    expect(whole.endings?.map(({ ending }) => ending)).toEqual(
      expect.arrayContaining(['ends-other', 'late']),
    )
    fc.assert(
      fc.property(fc.shuffledSubarray(named, { minLength: named.length }), (shuffled) => {
        const [first, ...others] = shuffled
        const read = JSON.parse(JSON.stringify(first)) as CampaignSum
        expect(sumOf([sumOf(others), read])).toEqual(whole)
      }),
      { numRuns: 10 },
    )
  })

  it('names the first and the smallest run that violated a guarantee', () => {
    const broken = sumOf(parts).guarantees['exclusion/effect']
    for (const number of [broken?.first?.run ?? 0, broken?.smallest?.run ?? 0]) {
      const { verdicts } = run(planOfRun(lock, SOURCE, number))
      expect(verdicts.find(({ guarantee }) => guarantee === 'exclusion/effect')?.verdict).toBe(
        'violated',
      )
    }
  })

  it('gives the same plan for the same run number', () => {
    const numbers = [0, 7, PART_RUNS - 1, PART_RUNS, 3 * PART_RUNS + 11]
    const plans = numbers.map((number) => planOfRun(lock, SOURCE, number))
    expect(new Set(plans.map((plan) => JSON.stringify(plan))).size).toBe(numbers.length)
    expect(numbers.map((number) => planOfRun(lock, SOURCE, number))).toEqual(plans)
    expect(planOfRun(lock, { seed: 6 }, 7)).not.toEqual(plans[1])
  })

  it('has runs that `run --seed` shows by their own seed', () => {
    for (const number of [0, 7, PART_RUNS]) {
      const plan = planOfRun(lock, SOURCE, number)
      expect(planFor(lock, { seed: plan.seed })).toEqual(plan)
    }
    const source = { under: 'client-pause' }
    expect(planFor(lock, { ...source, seed: 7 })).toEqual(planOfRun(lock, source, 7))
  })

  it('continues after a run in which the lock’s own code failed, and says which it was', () => {
    const sum = runCampaign(new Runner(clumsy), SOURCE, { from: 0, to: 60 })
    expect(sum.runs + sum.brokenOff).toBe(60)
    expect(sum.errors).toBe(sum.brokenOff)
    expect(sum.errors).toBeGreaterThan(0)
    expect(sum.errors).toBeLessThan(60)
    const [first] = sum.firstErrors
    expect(first?.message).toContain('slipped')
    const plan = planOfRun(clumsy, SOURCE, first?.run ?? 0)
    expect(plan.seed).toBe(first?.seed)
    expect(() => run(plan, { algorithm: clumsy })).toThrow('slipped')
  })

  it('is cut into parts that follow each other, the same ones wherever it begins', () => {
    fc.assert(
      fc.property(fc.nat(1_000), fc.nat(1_000), (from, runs) => {
        const parts = [...partsOf({ from, to: from + runs })]
        const numbers = parts.flatMap((part) =>
          Array.from({ length: part.to - part.from }, (_, index) => part.from + index),
        )
        expect(numbers).toEqual(Array.from({ length: runs }, (_, index) => from + index))
        expect(parts.slice(1).every((part) => part.from % PART_RUNS === 0)).toBe(true)
      }),
    )
  })

  it('runs nothing where a fault class cannot affect the lock, and says why', () => {
    const sum = runCampaign(
      new Runner(algorithmNamed('no-lock')),
      { under: 'failover' },
      { from: 0, to: 5 },
    )
    expect(sum).toEqual({ ...emptySum(), skip: expect.any(String) as string })
  })

  it('skips the runs that it is asked to skip', () => {
    const begun: number[] = []
    const runs = { from: 0, to: 6, skip: [2, 4] }
    runCampaign(new Runner(lock), SOURCE, runs, (number) => void begun.push(number))
    expect(begun).toEqual([0, 1, 3, 5])
  })
})
