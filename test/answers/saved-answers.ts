/** The answer of a campaign without its search and its shrinking. Verdicts, endings, repairs and the screen are those of today's code. */

import { basename } from 'node:path'
import type { AnyAlgorithm } from '#algorithms'
import type { GuaranteeName } from '#checkers'
import { advise } from '../../runs/answer/advise.ts'
import { diagnose } from '../../runs/diagnosis/diagnose.ts'
import { isDefect } from '../../runs/endings/endings.ts'
import type { EndingName } from '../../runs/endings/endings.ts'
import { confirmFailure, runForFailures } from '../../runs/diagnosis/hold-failures.ts'
import { probe } from '../../runs/diagnosis/probes.ts'
import { sourceOf } from '../../runs/campaign/campaign-options.ts'
import type { FuzzRequest, FuzzResult } from '../../runs/campaign/fuzz-request.ts'
import { FuzzState } from '../../runs/campaign/fuzz-state.ts'
import { partJob } from '../../runs/campaign/schedule.ts'
import { examine } from '../../runs/examination/examine.ts'
import { planOfRun, RUNS_MIN } from '../../runs/explore/campaign.ts'
import { explainViolation } from '../../runs/explore/smallest.ts'
import type { Violation } from '../../runs/explore/smallest.ts'
import { isSame } from '../../runs/plan/defaults.ts'
import { currentHost } from '../../runs/plan/host.ts'
import { referenceOf } from '../../runs/plan/loaded.ts'
import type { Plan } from '../../runs/plan/plan.ts'
import { isScripted } from '../../runs/plan/work.ts'
import { counterexampleOf } from '../../runs/shrink/explain.ts'
import { seeds } from '../helpers/seeds.ts'
import { answerIn, wholeAnswerOf } from './answer-of.ts'
import type { AnswerOf } from './answer-of.ts'
import { isSaving, restoredPlan, savedFile, savedPlanOf } from './saved-file.ts'
import type { SavedPlan } from './saved-file.ts'

/** A run that the answer of a campaign rests on. */
interface SavedRun {
  /** Its number in the campaign; none for a probe. */
  readonly run?: number | undefined
  readonly guarantee: GuaranteeName
  /** Only to find the smallest plan again. */
  readonly ending?: EndingName | undefined
  readonly smallest?: SavedPlan
  /** For a false accusation: the defect that the run looks like until it is diagnosed. */
  readonly looksLike?: EndingName
}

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
    for (const failure of runForFailures(algorithm, plan, asked).failures) {
      const { guarantee, ending: looksLike } = failure
      if (!isDefect(looksLike) || isFound(looksLike)) continue
      const ending = confirmFailure(algorithm, failure)?.ending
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

/** Runs whole campaigns. With UPDATE=1, it saves what `savedAnswers` needs. */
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

/** Explains a violation with its saved smallest plan, which must still fail. An ending that has none is shrunk as usual. */
const explainedBy = (saved: readonly SavedRun[], algorithm: AnyAlgorithm, violation: Violation) => {
  const { guarantee } = violation
  const { smallest } =
    saved.find((one) => one.guarantee === guarantee && one.ending === violation.ending) ?? {}
  const isNamed = violation.ending !== undefined
  if (smallest === undefined || isScripted(violation.plan ?? {}))
    return explainViolation(algorithm, { ...violation, asDrawn: !isNamed })
  const target = { algorithm, guarantee }
  const plan = restoredPlan(smallest, algorithm)
  const counterexample = counterexampleOf({ ...target, plan, minimal: true, everyFault: isNamed })
  const ending = isNamed ? diagnose(target, plan)?.ending : undefined
  if (ending === undefined) return { counterexample }
  return { counterexample, ending, ...advise(target, plan, ending) }
}

const resultOf = (saved: readonly SavedRun[], algorithm: AnyAlgorithm, request: FuzzRequest) => {
  const state = new FuzzState(algorithm, request)
  state.takeExamined(examine(algorithm, state.examining))
  const first = seeds(Math.min(RUNS_MIN, request.runs))
  for (const from of new Set([...first, ...saved.flatMap(({ run }) => run ?? [])])) {
    const part = { from, to: from + 1, ...state.wanted, source: state.source }
    state.take(partJob.work(algorithm, part, []), part)
  }
  state.probed = probe(algorithm, { ...state.probing, runs: request.runs })
  return state.result(
    state.violations().map((violation) => ({
      violation,
      ...currentHost().guarded(() => explainedBy(saved, algorithm, violation)),
    })),
  )
}

/** Draws only the saved runs of a campaign, and its first few. The fixed runs and the probes are made as usual. */
export const savedAnswers =
  (topic: string): AnswerOf =>
  (algorithm, request) => {
    const saved = savedFile<SavedRun>(topic).read(searchName(algorithm, request))
    return answerIn(resultOf(saved, algorithm, { seed: 0, ...request }))
  }
