/** Whole campaigns on semaphores that are correct. */

import { expect, it } from 'vitest'
import { lockNamed, namesOf, wholeAnswerOf } from './answer-of.ts'
import { CORRECT_SEMAPHORES } from './semaphore-truth.ts'

it.each(CORRECT_SEMAPHORES)('%s has limits, no defect, and no use for tokens', async (name) => {
  const { defects, screen } = wholeAnswerOf(await lockNamed(name), { runs: 150 })
  expect(namesOf(defects)).toEqual([])
  expect(screen).toContain('More than 2 jobs can still run at once')
  expect(screen).not.toContain('token')
})

// All fixed cases.
await import('./semaphores.long.test.ts')
