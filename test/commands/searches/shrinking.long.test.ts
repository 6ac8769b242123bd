/** What docs/reference/shrinking.md says is true of today's shrinker. */

import { beforeAll, describe, expect, inject, it } from 'vitest'
import { shrunkCases } from '../../../bench/shrunk-cases.ts'
import type { ShrunkCase } from '../../../bench/shrinking-markdown.ts'
import { randomRuns } from '../../support/runner/search/random-runs.ts'

const plans = randomRuns({ ci: 50, search: 150 })

describe('shrunk plans', () => {
  const cases: ShrunkCase[] = []
  beforeAll(() => {
    for (const one of shrunkCases(inject('seed'))) if (cases.push(one) === plans) break
  })
  const medianOf = (measure: (one: ShrunkCase) => number): number =>
    cases.map(measure).toSorted((one, other) => one - other)[plans >> 1] ?? Number.NaN

  it('come from several locks and guarantees', () => {
    expect(cases).toHaveLength(plans)
    expect(new Set(cases.map(({ algorithm }) => algorithm)).size).toBeGreaterThan(4)
    expect(new Set(cases.map(({ guarantee }) => guarantee)).size).toBeGreaterThan(3)
  })

  it('are all 1-minimal', () => {
    expect(cases.filter(({ minimal }) => !minimal)).toEqual([])
  })

  it('mostly need no more than one fault, two clients and one round', () => {
    expect(medianOf(({ after }) => after.faults)).toBeLessThanOrEqual(1)
    expect(medianOf(({ after }) => after.clients)).toBeLessThanOrEqual(2)
    expect(medianOf(({ after }) => after.rounds)).toBe(1)
  })

  it('are mostly found in fewer than 150 runs', () => {
    expect(medianOf(({ tries }) => tries)).toBeLessThan(150)
  })
})
