/** `fuzz` on locks whose right answer is known. */

import { describe, expect, it } from 'vitest'
import { lockNamed } from './answer-of.ts'
import type { AnswerOf } from './answer-of.ts'
import { mistakesIn } from './mistakes.ts'
import { TRUTH } from './truth.ts'

/** `fuzz` does more by default. */
const RUNS = 1_000
const RUNS_OF_REAL_CODE = 200

/** The tests, for whole campaigns or for their saved runs. */
export const describeKnownLocks = (answerOf: AnswerOf): void => {
  describe('the answer on a lock', () => {
    it.each(TRUTH)('is right for $lock', async (truth) => {
      const lock = await lockNamed(truth.lock)
      const answer = answerOf(lock, { runs: lock.isRealCode === true ? RUNS_OF_REAL_CODE : RUNS })
      expect(mistakesIn(truth, answer)).toEqual([])
    })
  })
}
