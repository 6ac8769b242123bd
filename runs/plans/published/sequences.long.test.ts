/** Sequences: each gives the verdicts of its row with every seed, and so does its repaired form. */

import { describe, expect, it } from 'vitest'
import { run } from '../../engine/runner/runner.ts'
import { planSequence, sections, sequences } from './index.ts'
import type { Sequence, Shows } from './index.ts'

const SEEDS = [1, 2, 3]

const across = (sequence: Sequence, shows: Shows, isRepaired: boolean) =>
  SEEDS.map((seed) => {
    const { verdicts } = run(planSequence(sequence, seed, isRepaired))
    return Object.fromEntries(
      verdicts
        .filter(({ guarantee }) => guarantee in shows)
        .map(({ guarantee, verdict }) => [guarantee, verdict]),
    )
  })

it('rows are named once each', () => {
  const names = sequences.map(({ row }) => row)
  expect(new Set(names).size).toBe(names.length)
  for (const name of names) expect(name).toMatch(/^[AB]\d+[a-d]?\.[A-Za-z]?\d+[a-z]?$/)
})

describe.each(sections.map((section) => [section.section, section] as const))(
  'section %s',
  (_name, section) => {
    for (const sequence of section.sequences) {
      const { row, tells, shows, repaired } = sequence
      it(`${row}: ${tells}`, () => {
        expect(Object.keys(shows).length).toBeGreaterThan(0)
        expect(across(sequence, shows, false)).toEqual(SEEDS.map(() => shows))
      })
      if (repaired === undefined) continue
      it(`${row}, repaired: ${repaired.how}`, () => {
        expect(across(sequence, repaired.shows, true)).toEqual(SEEDS.map(() => repaired.shows))
      })
    }
  },
)
