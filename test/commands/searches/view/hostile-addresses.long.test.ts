/** Whatever the address of the playground contains is run, or refused with a reason. */

import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { algorithms } from '#algorithms'
import { SimulationError } from '#sim'
import { drawPlan } from '../../../../runs/plans/random/draw.ts'
import { playRun } from '../../../../runs/commands/play/play-run.ts'
import { InputError } from '../../../../runs/engine/plan/errors.ts'
import { sparsePlan } from '../../../../runs/engine/plan/sparse.ts'
import { addressOf, readAddress } from '../../../../runs/output/pages/play/play-address.ts'
import { randomRuns } from '../../../support/runner/search/random-runs.ts'

const plans = fc
  .record({ lock: fc.constantFrom(...algorithms), seed: fc.nat(100_000) })
  .map(({ lock, seed }) => sparsePlan(drawPlan(lock, seed)))

/** Numbers that break careless code, where a plan has a number. */
const HOSTILE = [0, 1e-300, 0.001, 99, 1e6, 1e12, 1e15, 1.7e308, Number.NaN, -1]

/** The paths of all numbers in a plan. */
const numbersIn = (value: unknown, path: readonly string[] = []): readonly (readonly string[])[] =>
  typeof value === 'number'
    ? [path]
    : typeof value === 'object' && value !== null
      ? Object.entries(value).flatMap(([name, inner]) => numbersIn(inner, [...path, name]))
      : []

const withValue = (value: unknown, [name, ...rest]: readonly string[], set: number): unknown => {
  if (name === undefined) return set
  const copy = structuredClone(value) as Record<string, unknown>
  copy[name] = withValue(copy[name], rest, set)
  return copy
}

/** And half as many plans. */
const addresses = randomRuns({ ci: 400, search: 5_000 })

describe('an address', () => {
  it('contains the whole plan', async () => {
    await fc.assert(
      fc.asyncProperty(plans, async (plan) => {
        const address = await addressOf({ played: { plan } })
        expect(address).toMatch(/^#plan=[\w-]+$/)
        expect(await readAddress(address)).toEqual({ played: { plan } })
      }),
    )
  })

  it('with any other text is read or refused in a sentence', async () => {
    const refusals = fc.asyncProperty(
      fc.string({ unit: 'binary', maxLength: 200 }),
      async (text) => {
        const read = await readAddress(`#plan=${text}`).catch(({ message }: Error) => message)
        return typeof read !== 'string' || read.includes('this address')
      },
    )
    expect(await fc.check(refusals, { numRuns: addresses })).toMatchObject({ failed: false })
  })
})

describe('a plan with an absurd number', () => {
  it('is run, or refused with a reason', () => {
    const reasons = fc.property(plans, fc.nat(), fc.constantFrom(...HOSTILE), (plan, at, set) => {
      const paths = numbersIn(plan)
      const hostile = withValue(plan, paths[at % paths.length] ?? [], set)
      try {
        return playRun({ plan: hostile }).hash.length === 16
      } catch (error) {
        return error instanceof InputError || error instanceof SimulationError
      }
    })
    expect(fc.check(reasons, { numRuns: addresses / 2 })).toMatchObject({ failed: false })
  })
})
