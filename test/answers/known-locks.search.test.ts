/** The answer on each known lock, from a whole campaign. */

import { expect, it } from 'vitest'
import { lockNamed, wholeAnswerOf } from './answer-of.ts'
import { KNOWN_LOCKS, requestFor } from './known/index.ts'
import { mistakesIn } from './mistakes.ts'
import { searchedAnswers } from './saved-answers.ts'

it.each(KNOWN_LOCKS)('a campaign gives the right answer on %s', async (_title, truth) => {
  const lock = await lockNamed(truth.lock)
  const answerOf = truth.byExamination ? wholeAnswerOf : searchedAnswers('known-locks')
  expect(mistakesIn(truth, answerOf(lock, requestFor(truth, lock)))).toEqual([])
})
