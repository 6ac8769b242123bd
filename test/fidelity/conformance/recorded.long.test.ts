/** Replays the recorded answers of real servers on the models. `npm run conformance -- --record` records them again. */

import { describe, expect, it } from 'vitest'
import type { AnyComparison } from './comparison.ts'
import { comparisons } from './index.ts'
import { readRecorded } from './recorded.ts'

const KNOWN_MAX = 25

/** The steps after which the model gives another answer than the server. */
const differenceIn = (comparison: AnyComparison, recording: unknown): unknown => {
  const difference = comparison.replay(recording)
  if (difference === undefined) return undefined
  const { step, real, model } = difference
  return { steps: comparison.lines(recording).slice(0, step + 1), real, model }
}

describe.each(comparisons.map((each) => [each.name, each] as const))('%s', (_name, comparison) => {
  const recorded = readRecorded(comparison)
  const examples = recorded.filter(({ isExample }) => isExample)

  it('was recorded', () => {
    expect(recorded.length).toBeGreaterThan(0)
    expect(examples.map(({ title }) => title)).toEqual(Object.keys(comparison.examples))
  })

  it.each(examples.map(({ title, recording }) => [title, recording] as const))(
    '%s',
    (_title, recording) => {
      expect(differenceIn(comparison, recording)).toBeUndefined()
    },
  )

  it.each(Object.keys(comparison.subjects))('answers as the real server does: %s', (subject) => {
    const drawn = recorded.filter(({ title, isExample }) => !isExample && title === subject)
    expect(drawn.length).toBeGreaterThan(0)
    const differences = drawn.map(({ recording }) => differenceIn(comparison, recording))
    expect(differences.filter((difference) => difference !== undefined)).toEqual([])
  })

  for (const { title, why, recording, matches } of comparison.known) {
    it(`still differs, as listed: ${title}`, () => {
      const difference = comparison.replay(recording)
      expect(difference, 'the model agrees now: take the entry off the list').toBeDefined()
      expect(difference !== undefined && matches(difference, recording)).toBe(true)
      expect(why.length).toBeGreaterThan(20)
    })
  }
})

describe('the list of known differences', () => {
  it(`has at most ${KNOWN_MAX} entries`, () => {
    expect(comparisons.flatMap(({ known }) => known).length).toBeLessThanOrEqual(KNOWN_MAX)
  })
})
