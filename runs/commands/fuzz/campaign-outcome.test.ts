/** The exit code of many runs: success only if runs were made, none failed, and what decides was tested in one of them. */

import { describe, expect, it } from 'vitest'
import type { GuaranteeName } from '#checkers'
import { faultClassNamed } from '../../plans/random/classes/index.ts'
import { algorithmNamed } from '../../engine/plan/resolve.ts'
import { rowOutcome } from '../matrix/cells.ts'
import { campaignOutcome, matrixGuarantees } from './campaign-outcome.ts'
import type { Campaign } from '../matrix/cells.ts'
import { emptySum } from './sum.ts'
import type { VerdictCounts } from './sum.ts'

const algorithm = algorithmNamed('redlock')

type Counts = { readonly [Guarantee in GuaranteeName]?: VerdictCounts }

/** Every guarantee held in ten runs, but for those that are given. */
const counted = (others: Counts = {}): Counts => ({
  ...Object.fromEntries(matrixGuarantees(algorithm).map((guarantee) => [guarantee, { held: 10 }])),
  ...others,
})

const clean = { runs: 10, errors: 0 }

describe('many runs', () => {
  it('pass if what decides held in one of them, though not in all', () => {
    expect(campaignOutcome(algorithm, counted(), clean).exitCode).toBe(0)
    const once = counted({ 'exclusion/effect': { held: 1, untested: 9 } })
    expect(campaignOutcome(algorithm, once, clean).exitCode).toBe(0)
  })

  it('fail if one of them violated what decides', () => {
    const once = counted({ 'exclusion/effect': { held: 9, violated: 1 } })
    const outcome = campaignOutcome(algorithm, once, clean)
    expect(outcome.exitCode).toBe(1)
    expect(outcome.broken).toEqual([{ guarantee: 'exclusion/effect', verdict: 'violated' }])
  })

  it('are inconclusive if none of them tested what decides', () => {
    const { 'exclusion/effect': _missing, ...others } = counted()
    for (const counts of [others, counted({ 'exclusion/effect': { untested: 10 } })]) {
      expect(campaignOutcome(algorithm, counts, clean).exitCode).toBe(4)
    }
  })

  it('are inconclusive if there were none', () => {
    expect(campaignOutcome(algorithm, {}, { runs: 0, errors: 0 })).toEqual({
      broken: [],
      undocumented: [],
      whyInconclusive: ['there were no runs'],
      exitCode: 4,
    })
  })

  it('come to 2 if the code of the lock failed in one of them, unless another violated what decides', () => {
    expect(campaignOutcome(algorithm, counted(), { runs: 10, errors: 1 }).exitCode).toBe(2)
    expect(campaignOutcome(algorithm, {}, { runs: 0, errors: 1 }).exitCode).toBe(2)
    const violated = counted({ 'exclusion/effect': { violated: 1 } })
    expect(campaignOutcome(algorithm, violated, { runs: 10, errors: 1 }).exitCode).toBe(1)
  })

  it('made for one guarantee are checked for that alone', () => {
    const asked = { ...clean, asked: 'fairness' } as const
    const counts = counted({ 'exclusion/effect': { violated: 1 } })
    expect(campaignOutcome(algorithm, counts, asked).exitCode).toBe(0)
    expect(campaignOutcome(algorithm, { fairness: { violated: 1 } }, asked).exitCode).toBe(1)
    expect(campaignOutcome(algorithm, { fairness: { untested: 1 } }, asked).exitCode).toBe(4)
  })
})

describe('the row of a lock', () => {
  const fault = faultClassNamed('client-pause')
  const skipped: Campaign = { fault, result: undefined, skip: 'it has no replicas' }
  const ran = (others?: Counts, errors = 0): Campaign => {
    const guarantees = Object.fromEntries(
      Object.entries(counted(others)).map(([guarantee, counts]) => [
        guarantee,
        { counts, first: undefined, smallest: undefined },
      ]),
    )
    return { fault, skip: undefined, result: { ...emptySum(), runs: 10, errors, guarantees } }
  }
  const exitCode = (...campaigns: readonly Campaign[]) =>
    rowOutcome({ algorithm, campaigns }).exitCode

  it('is judged by the runs under all classes of faults together', () => {
    expect(exitCode(ran(), skipped)).toBe(0)
    expect(exitCode(ran({ 'exclusion/effect': { untested: 10 } }), ran())).toBe(0)
    expect(exitCode(ran(), ran({ 'exclusion/effect': { violated: 1 } }), ran())).toBe(1)
    expect(exitCode(ran(), ran({}, 1))).toBe(2)
    expect(exitCode(skipped)).toBe(4)
  })
})
