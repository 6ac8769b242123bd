/** The answer of a campaign without its search and its shrinking. Verdicts, endings, repairs and the screen are those of today's code. */

import type { AnyAlgorithm } from '#algorithms'
import type { GuaranteeName } from '#checkers'
import { advise, nameAdvice } from '../../runs/explain/answer/advise.ts'
import type { FuzzRequest } from '../../runs/commands/fuzz/fuzz-request.ts'
import { FuzzState } from '../../runs/commands/fuzz/fuzz-state.ts'
import { diagnose } from '../../runs/explain/diagnosis/diagnose.ts'
import { isDefect, LIMITS } from '../../runs/engine/endings/endings.ts'
import type { EndingName } from '../../runs/engine/endings/endings.ts'
import { RUNS_MIN } from '../../runs/commands/fuzz/campaign.ts'
import { phasesWith } from '../../runs/commands/fuzz/phases.ts'
import { runPhasesHere } from '../../runs/commands/fuzz/run-phases.ts'
import type { Part, ShrinkTask } from '../../runs/commands/fuzz/schedule.ts'
import { explainViolation } from '../../runs/commands/fuzz/smallest.ts'
import type { Unrepeatable } from '../../runs/commands/fuzz/smallest.ts'
import { startTimeLimits } from '../../runs/commands/fuzz/time-limits.ts'
import { currentHost } from '../../runs/engine/plan/host.ts'
import { isScripted } from '../../runs/engine/plan/work.ts'
import { keptOrFresh } from '../../runs/engine/runner/kept-packages.ts'
import type { Keeping } from '../../runs/engine/runner/kept-packages.ts'
import type { Runner } from '../../runs/engine/runner/runner.ts'
import type { Finding } from '../../runs/explain/answer/answer.ts'
import type { FailingRun } from '../../runs/explain/diagnosis/failing-run.ts'
import { counterexampleOf } from '../../runs/explain/shrink/explain.ts'
import { seeds } from '../support/helpers/seeds.ts'
import { answerIn } from './answer-of.ts'
import type { Answer } from './answer-of.ts'
import { restoredPlan } from './saved-file.ts'
import type { SavedPlan } from './saved-file.ts'

/** A run that the answer of a campaign rests on. */
export interface SavedRun {
  /** Its number in the campaign; none for a timeline. */
  readonly run?: number | undefined
  readonly guarantee: GuaranteeName
  /** Only to find the smallest plan again. */
  readonly ending?: EndingName | undefined
  readonly smallest?: SavedPlan
  /** For a false accusation: the defect that the run looks like until it is diagnosed. */
  readonly looksLike?: EndingName
}

export interface FixedRuns {
  /** If given, these and the first few runs of the campaign are drawn. */
  readonly saved?: readonly SavedRun[] | undefined
  /** For how many limits a repair is tried; the others are only named. All if left out. */
  readonly repairedLimits?: number
  /** Whether defects are only named, too. Trying the settings of a lock takes most of the time of its answer. */
  readonly onlyNamesDefects?: boolean
}

/** For a test that reads neither limits nor repairs. */
export const ONLY_DEFECTS: FixedRuns = { repairedLimits: 0, onlyNamesDefects: true }

/** Explains a violation with its saved smallest plan, which must still fail. An ending that has none is shrunk as usual. */
const explainedBy = (
  saved: readonly SavedRun[],
  runner: Runner,
  { failure, ...wanted }: ShrinkTask,
  isTried: boolean,
): Finding | Unrepeatable => {
  const { guarantee } = failure
  const { smallest } =
    saved.find((one) => one.guarantee === guarantee && one.ending === failure.ending) ?? {}
  const isNamed = failure.ending !== undefined
  if (smallest === undefined || isScripted(failure.plan))
    return explainViolation(runner, failure, { ...wanted, asDrawn: !isNamed || !isTried })
  const target = { runner, guarantee }
  const plan = restoredPlan(smallest, runner.algorithm)
  const counterexample = counterexampleOf({ ...target, plan, minimal: true, everyFault: isNamed })
  const ending = isNamed ? diagnose(target, plan)?.ending : undefined
  if (ending === undefined) return { guarantee, counterexample }
  return {
    guarantee,
    counterexample,
    ending,
    ...(isTried ? advise : nameAdvice)(target, plan, ending),
  }
}

/** The first few random runs, and the saved ones. */
const savedParts = (state: FuzzState, saved: FixedRuns['saved']): readonly Part[] => {
  const first = seeds(saved === undefined ? 1 : Math.min(RUNS_MIN, state.request.runs))
  const numbers = new Set([...first, ...(saved ?? []).flatMap(({ run }) => run ?? [])])
  return [...numbers].flatMap((run) => [...state.parts(run, run + 1)])
}

const triesRepair = (
  { ending }: FailingRun,
  all: readonly FailingRun[],
  { repairedLimits = Infinity, onlyNamesDefects = false }: FixedRuns,
): boolean =>
  isDefect(ending)
    ? !onlyNamesDefects
    : LIMITS.filter((name) => all.some((one) => one.ending === name))
        .toSorted((one, other) => Number(one === 'long-work') - Number(other === 'long-work'))
        .slice(repairedLimits)
        .every((name) => name !== ending)

/** Runs the phases of the command, with the saved runs and plans in place of the searches. */
const answerBySavedRuns = (
  algorithm: AnyAlgorithm,
  request: FuzzRequest,
  fixed: FixedRuns,
  keeping: Keeping,
): Answer => {
  const { saved = [] } = fixed
  // The deeper runs are a search.
  const state = new FuzzState(algorithm, { effort: 0, ...request })
  const phases = phasesWith({
    runs: { batches: () => [{ tasks: savedParts(state, fixed.saved), isSmall: true }] },
    shrinking: {
      work(runner, task: ShrinkTask) {
        const isTried = triesRepair(task.failure, [...state.findings.keys()], fixed)
        return currentHost().guarded(() => explainedBy(saved, runner, task, isTried))
      },
    },
  })
  const limits = startTimeLimits(request)
  return answerIn(runPhasesHere(phases, { state, limits }, keeping))
}

/** The same with large packages kept, as in the command. */
export const fixedAnswerOf = (algorithm: AnyAlgorithm, request: FuzzRequest, fixed: FixedRuns) =>
  keptOrFresh((keeping) => answerBySavedRuns(algorithm, request, fixed, keeping))
