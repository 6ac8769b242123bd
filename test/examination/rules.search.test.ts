/** Whole campaigns give the same answers as the fixed runs alone. */

import { expect, it } from 'vitest'
import { wholeAnswerOf } from '../answers/answer-of.ts'
import { BROKEN, CORRECT, examinedLock } from './examined-locks.ts'

it.each(BROKEN)('the first defect of %s breaks %s', async (name, rule) => {
  const { defects } = wholeAnswerOf(await examinedLock(name), { runs: 80 })
  expect(defects[0]?.ending.rule).toBe(rule)
})

it.each(CORRECT)('random runs find no defect in %s', async (name) => {
  const { screen } = wholeAnswerOf(await examinedLock(name), { runs: 500 })
  expect(screen).not.toContain('has a defect')
})

// All fixed cases.
await import('./rules.long.test.ts')
