/** Applications whose right answer is known. */

import { join } from 'node:path'
import { fuzzHere, loadAlgorithms } from 'locksim'
import { expect, inject, it } from 'vitest'
import type { AnyAlgorithm } from '#algorithms'
import { campaignAnswer } from '../../../runs/commands/fuzz/fuzz-outcome.ts'
import { randomRuns } from '../../support/runner/search/random-runs.ts'
import { LIBRARY_TRUTH } from './libraries/truth.ts'

/** The mildest failure that is not accepted, or `none`. */
const answerOn = async (reference: string, runs: number) => {
  const [operation] = await loadAlgorithms([join(import.meta.dirname, reference)])
  const { exitCode, findings, warnings } = campaignAnswer(
    fuzzHere(operation as AnyAlgorithm, { runs, seed: inject('seed'), until: 'defect' }),
  )
  return exitCode === 0 ? (warnings[0] ?? 'none') : findings[0]?.ending?.name
}

const APPS = [
  ['balance', 'repaired', 'none'],
  ['signup', 'faulty', 'race'],
  ['balance', 'faulty', 'late'],
  ['balance', 'half', 'late'],
  ['signup', 'half', 'late'],
  ['signup', 'repaired', 'none'],
  ['charge', 'faulty', 'interrupted'],
  ['charge', 'repaired', 'none'],
  ['transfer', 'faulty', 'race'],
  ['transfer', 'half', 'interrupted'],
  ['transfer', 'repaired', 'none'],
  ['semaphore', 'faulty', 'race'],
  ['semaphore', 'half', 'late'],
  ['semaphore', 'repaired', 'none'],
  ['late-commit', 'faulty', 'race'],
  ['late-commit', 'repaired', 'none'],
] as const

it.each(APPS)('%s#%s: %s', async (name, version, expected) => {
  expect(
    await answerOn(`apps/${name}.sim.mjs#${version}`, randomRuns({ ci: 10, search: 1_000 })),
  ).toBe(expected)
})

it.each(LIBRARY_TRUTH)('$file#$export: $why', async ({ file, export: version, expected }) => {
  expect(await answerOn(`libraries/${file}#${version}`, randomRuns({ ci: 10, search: 200 }))).toBe(
    expected,
  )
})
