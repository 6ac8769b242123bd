/** Applications whose right answer is known. CI has one on each library; the search has all, with five seeds. */

import { join } from 'node:path'
import { fuzzHere, loadAlgorithms } from 'locksim'
import { expect, it } from 'vitest'
import type { AnyAlgorithm } from '#algorithms'
import { campaignAnswer } from '../../runs/campaign/fuzz-outcome.ts'
import { firstRows, IS_SEARCH } from '../runner/size.ts'
import { LIBRARY_TRUTH } from './libraries/truth.ts'

/** The mildest failure that is not accepted, or `none`. */
const answerOn = async (reference: string, runs: number, seed = 0) => {
  const [operation] = await loadAlgorithms([join(import.meta.dirname, reference)])
  const { exitCode, findings, warnings } = campaignAnswer(
    fuzzHere(operation as AnyAlgorithm, { runs, seed, until: 'defect' }),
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

it.each(firstRows(2, APPS))('%s#%s: %s', async (name, version, expected) => {
  for (const seed of firstRows(1, [0, 1, 2, 3, 4]))
    expect(await answerOn(`apps/${name}.sim.mjs#${version}`, IS_SEARCH ? 1_000 : 20, seed)).toBe(
      expected,
    )
})

const libraries = LIBRARY_TRUTH.filter(
  (one) => IS_SEARCH || (one.export === 'faulty' && one.expected === 'race'),
)

it.each(libraries)('$file#$export: $why', async ({ file, export: version, expected }) => {
  expect(await answerOn(`libraries/${file}#${version}`, 200)).toBe(expected)
})
