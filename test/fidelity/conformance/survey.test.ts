/** How a comparison handles servers that fail, and sequences that take too long. */

import fc from 'fast-check'
import { expect, it } from 'vitest'
import type { AnyComparison, RealServer } from './comparison.ts'
import { FAILURES_MAX, survey } from './survey.ts'

/** A model that returns twice the number that the server returns. */
const comparison = {
  subjects: { numbers: fc.nat() },
  lanes: 2,
  known: [],
  replay: (recording: number) =>
    recording < 10 ? undefined : { step: 0, kind: 'double', real: recording, model: 2 * recording },
  lines: (recording: number) => [String(recording)],
} as unknown as AnyComparison

const server = (play: (sequence: unknown) => Promise<unknown>): RealServer<unknown, unknown> => ({
  play,
  end: () => Promise.resolve(),
})

it('finds a difference and makes its sequence as short as possible', async () => {
  const found = await survey(
    comparison,
    server((sequence) => Promise.resolve(sequence)),
    {
      runs: 20,
      seed: 1,
    },
  )
  expect(found.findings.map(({ recording }) => recording)).toEqual([10])
})

it('plays one sequence at a time while it reduces, even after the time limit', async () => {
  const kinds = {
    ...comparison,
    replay: (recording: number) => ({ step: 0, kind: `${recording % 3}`, real: 0, model: 1 }),
  } as unknown as AnyComparison
  let atOnce = 0
  let most = 0
  const slow: RealServer<unknown, unknown> = {
    async play(sequence, { alone }) {
      if (!alone) return sequence
      most = Math.max(most, ++atOnce)
      await new Promise((resolve) => setTimeout(resolve, 10))
      atOnce--
      return sequence
    },
    end: () => Promise.resolve(),
  }
  const { findings } = await survey(kinds, slow, { runs: 20, seed: 1, shrinkMs: 5 })
  expect([findings.length, most]).toEqual([3, 1])
})

it('continues if a sequence could not be played, and reports why', async () => {
  let played = 0
  const falters = server((sequence) =>
    ++played === 3 ? Promise.reject(new Error('no answer')) : Promise.resolve(sequence),
  )
  const { sequences, failures, findings } = await survey(comparison, falters, { runs: 20, seed: 1 })
  expect([sequences, failures, findings.length]).toEqual([19, ['no answer'], 1])
})

it('ends if the server has crashed, and reports what it has found', async () => {
  let played = 0
  const dies = server((sequence) =>
    ++played > 5 ? Promise.reject(new Error('gone')) : Promise.resolve(sequence),
  )
  const { sequences, failures } = await survey(comparison, dies, { runs: 1_000, seed: 1 })
  expect(sequences).toBe(5)
  expect(failures.length).toBeLessThanOrEqual(FAILURES_MAX + 1)
})
