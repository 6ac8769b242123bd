/** Saves the runs that the answer of a campaign rests on, and reads them again. */

import { basename } from 'node:path'
import { inject } from 'vitest'
import type { AnyAlgorithm } from '#algorithms'
import { isDefect } from '../../runs/engine/endings/endings.ts'
import type { EndingName } from '../../runs/engine/endings/endings.ts'
import { confirmFailure, runForFailures } from '../../runs/explain/diagnosis/hold-failures.ts'
import { sourceOf } from '../../runs/commands/fuzz/campaign-options.ts'
import type { FuzzRequest, FuzzResult } from '../../runs/commands/fuzz/fuzz-request.ts'
import { planOfRun } from '../../runs/commands/fuzz/campaign.ts'
import { isSame } from '../../runs/engine/plan/defaults.ts'
import { referenceOf } from '../../runs/engine/plan/loaded.ts'
import type { Plan } from '../../runs/engine/plan/plan.ts'
import { isScripted } from '../../runs/engine/plan/work.ts'
import { Runner } from '../../runs/engine/runner/runner.ts'
import { seeds } from '../support/helpers/seeds.ts'
import { wholeAnswerOf } from './answer-of.ts'
import type { AnswerOf } from './answer-of.ts'
import { fixedAnswerOf } from './fixed-answer.ts'
import type { FixedRuns, SavedRun } from './fixed-answer.ts'
import { isSaving, savedFile, savedPlanOf } from './saved-file.ts'

const searchName = (algorithm: AnyAlgorithm, request: object): string =>
  `${basename(referenceOf(algorithm))} ${JSON.stringify(request).replaceAll('"', '')}`

/** The first run for each way in which a limit of the lock looks like a defect that it does not have. */
const falseAccusations = (
  { algorithm, guarantee: asked, found }: FuzzResult,
  drawn: readonly Plan[],
): readonly SavedRun[] => {
  const isFound = (name: EndingName): boolean =>
    found.some(({ ending, repair }) => repair !== undefined && ending?.name === name)
  const first = new Map<string, SavedRun>()
  drawn.forEach((plan, run) => {
    for (const failure of runForFailures(new Runner(algorithm), plan, asked).failures) {
      const { guarantee, ending: looksLike } = failure
      if (looksLike === undefined || !isDefect(looksLike) || isFound(looksLike)) continue
      const ending = confirmFailure(new Runner(algorithm), failure)?.ending
      const way = `${looksLike} ${ending}`
      if (ending === undefined || !isFound(ending) || first.has(way)) continue
      first.set(way, { run, guarantee, looksLike })
    }
  })
  return [...first.values()]
}

const runsToSave = (result: FuzzResult, request: FuzzRequest): readonly SavedRun[] => {
  const drawn = seeds(result.runs).map((run) => planOfRun(result.algorithm, sourceOf(request), run))
  const shown = result.found
    .filter(({ plan }) => !isScripted(plan))
    .map(({ guarantee, ending, repair, plan, counterexample }) => {
      const run = drawn.findIndex((one) => isSame(one, plan))
      return {
        run: run < 0 ? undefined : run,
        guarantee,
        ending: repair && ending?.name,
        smallest: savedPlanOf(counterexample.plan),
      }
    })
  return [...shown, ...falseAccusations(result, drawn)]
}

/** Runs whole campaigns. With UPDATE=1, it saves their runs. */
export const searchedAnswers =
  (topic: string): AnswerOf =>
  (algorithm, request) => {
    const answer = wholeAnswerOf(algorithm, request)
    if (isSaving) {
      const runs = runsToSave(answer.result, { seed: 0, ...request })
      savedFile(topic).write(searchName(algorithm, request), runs)
    }
    return answer
  }

/** What the campaign of this request has saved. */
export const savedRuns = (topic: string, algorithm: AnyAlgorithm, request: object) =>
  savedFile<SavedRun>(topic).read(searchName(algorithm, request))

/** Whole campaigns in a search, and their fixed and saved runs in CI. */
export const answersOn = (topic: string, fixed?: FixedRuns): AnswerOf =>
  inject('isSearch')
    ? searchedAnswers(topic)
    : (algorithm, request) =>
        fixedAnswerOf(
          algorithm,
          { seed: 0, ...request },
          { ...fixed, saved: savedRuns(topic, algorithm, request) },
        )
