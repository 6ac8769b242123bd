/** The answer on each known lock, from its systematic runs. */

import { expect, it } from 'vitest'
import { answerRun } from '../../runs/explain/answer/run-answer.ts'
import { parsePlan } from '../../runs/engine/plan/plan.ts'
import { run } from '../../runs/engine/runner/runner.ts'
import { lockNamed } from './answer-of.ts'
import type { Answer } from './answer-of.ts'
import { fixedAnswerOf } from './fixed-answer.ts'
import { causesIn, causesOf } from './known/causes.ts'
import { KNOWN_LOCKS, requestFor } from './known/index.ts'
import { isBrokenLock, stopsAtDefect } from './known/truth.ts'
import { mistakesIn } from './mistakes.ts'
import { savedRuns } from './saved-answers.ts'

/** The examination has found one defect, and `run` shows the same evidence for its plan. */
const expectRepeatableDefect = ({ result: { runs, algorithm }, defects }: Answer): void => {
  expect([runs, defects.length]).toEqual([0, 1])
  const again = answerRun(run(parsePlan(defects[0]?.counterexample.plan), { algorithm }))
  expect(again.exitCode).toBe(1)
  expect(again.findings[0]?.evidence).toEqual(defects[0]?.evidence)
}

const expectWholeExamination = ({ result: { examination } }: Answer): void => {
  expect(examination.whyIncomplete).toBeUndefined()
  expect(examination.runs).toBeGreaterThan(40)
}

it.each(KNOWN_LOCKS)('the systematic runs give the right answer on %s', async (title, truth) => {
  const lock = await lockNamed(truth.lock)
  const request = requestFor(truth, lock)
  const answer = fixedAnswerOf(
    lock,
    { ...request, seed: 0, ...(stopsAtDefect(truth) && { until: 'defect' }) },
    {
      saved: truth.byExamination ? undefined : savedRuns('known-locks', lock, request),
      repairedLimits: truth.fix === undefined || isBrokenLock(truth) ? 0 : 1,
      onlyNamesDefects: truth.fix === undefined && truth.shows === undefined,
    },
  )
  expect(mistakesIn(truth, answer)).toEqual([])
  expect(causesIn(answer)).toEqual(causesOf(title))
  if (stopsAtDefect(truth)) expectRepeatableDefect(answer)
  else if (truth.byExamination) expectWholeExamination(answer)
})
