/** `fuzz` on locks whose right answer is known. */

import { describe, expect, it } from 'vitest'
import { lockNamed } from './answer-of.ts'
import type { AnswerOf } from './answer-of.ts'
import { mistakesIn } from './mistakes.ts'
import { TRUTH } from './truth.ts'
import type { Truth } from './truth.ts'
import { onePer } from '../runner/size.ts'

/** `fuzz` does more by default. */
const RUNS = 1_000
const RUNS_OF_REAL_CODE = 200

/** Each defect and each set of limits, of a model and of real code. */
const kindOf = ({ lock, defects, limits }: Truth): string =>
  `${lock.includes('.sim.')} ${defects?.split(' ')[0] ?? limits}`

/** A run on PostgreSQL takes several times as long as one on Redis. */
const isSlow = ({ lock }: Truth): boolean => lock.startsWith('pg-')
const FAST_FIRST = [...TRUTH.filter((one) => !isSlow(one)), ...TRUTH.filter(isSlow)]

/** The tests, for whole campaigns or for their saved runs. */
export const describeKnownLocks = (answerOf: AnswerOf): void => {
  describe('the answer on a lock', () => {
    it.each(onePer(FAST_FIRST, kindOf))('is right for $lock', async (truth) => {
      const lock = await lockNamed(truth.lock)
      const answer = answerOf(lock, { runs: lock.isRealCode === true ? RUNS_OF_REAL_CODE : RUNS })
      expect(mistakesIn(truth, answer)).toEqual([])
    })
  })
}
