/** The answer of a campaign without its search and its shrinking. Verdicts, endings, repairs and the screen are those of today's code. */

import type { AnyAlgorithm } from '#algorithms'
import type { GuaranteeName } from '#checkers'
import { advise, nameAdvice } from '../../runs/explain/answer/advise.ts'
import type { FuzzRequest } from '../../runs/commands/fuzz/fuzz-request.ts'
import { FuzzState } from '../../runs/commands/fuzz/fuzz-state.ts'
import { partJob } from '../../runs/commands/fuzz/schedule.ts'
import { diagnose } from '../../runs/explain/diagnosis/diagnose.ts'
import { probe } from '../../runs/explain/examine/probes.ts'
import type { Probed, ProbeOptions } from '../../runs/explain/examine/probes.ts'
import { isDefect, LIMITS } from '../../runs/engine/endings/endings.ts'
import type { EndingName } from '../../runs/engine/endings/endings.ts'
import { examine } from '../../runs/explain/examine/examine.ts'
import { RUNS_MIN } from '../../runs/commands/fuzz/campaign.ts'
import { explainViolation } from '../../runs/commands/fuzz/smallest.ts'
import type { Violation } from '../../runs/commands/fuzz/smallest.ts'
import { currentHost } from '../../runs/engine/plan/host.ts'
import { isScripted } from '../../runs/engine/plan/work.ts'
import { withRecall } from '../../runs/engine/run/recall.ts'
import { counterexampleOf } from '../../runs/explain/shrink/explain.ts'
import { seeds } from '../support/helpers/seeds.ts'
import { answerIn } from './answer-of.ts'
import type { Answer } from './answer-of.ts'
import { restoredPlan } from './saved-file.ts'
import type { SavedPlan } from './saved-file.ts'

/** A run that the answer of a campaign rests on. */
export interface SavedRun {
  /** Its number in the campaign; none for a probe. */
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
  algorithm: AnyAlgorithm,
  violation: Violation,
  triesRepair: boolean,
) => {
  const { guarantee } = violation
  const { smallest } =
    saved.find((one) => one.guarantee === guarantee && one.ending === violation.ending) ?? {}
  const isNamed = violation.ending !== undefined
  if (smallest === undefined || isScripted(violation.plan ?? {}))
    return explainViolation(algorithm, { ...violation, asDrawn: !isNamed || !triesRepair })
  const target = { algorithm, guarantee }
  const plan = restoredPlan(smallest, algorithm)
  const counterexample = counterexampleOf({ ...target, plan, minimal: true, everyFault: isNamed })
  const ending = isNamed ? diagnose(target, plan)?.ending : undefined
  if (ending === undefined) return { counterexample }
  return { counterexample, ending, ...(triesRepair ? advise : nameAdvice)(target, plan, ending) }
}

/** The aimed runs of all probes. Their random runs follow only if a saved ending needs them. */
const probeAsSaved = (
  algorithm: AnyAlgorithm,
  options: ProbeOptions,
  saved: readonly SavedRun[] = [],
): Probed => {
  const aimed = probe(algorithm, { ...options, runs: 0 })
  const isMissed = ({ run, ending }: SavedRun): boolean =>
    run === undefined &&
    ending !== undefined &&
    aimed.failures.every((one) => one.ending !== ending)
  return saved.some(isMissed) ? probe(algorithm, options) : aimed
}

/** The examination, the saved runs and the probes. With `until: 'defect'`, they stop at the first defect. */
const makeFixedRuns = (
  algorithm: AnyAlgorithm,
  request: FuzzRequest,
  saved: FixedRuns['saved'],
): FuzzState => {
  const state = new FuzzState(algorithm, request)
  state.takeExamined(examine(algorithm, state.examining))
  if (state.isFinal) return state
  const first = seeds(saved === undefined ? 1 : Math.min(RUNS_MIN, request.runs))
  for (const from of new Set([...first, ...(saved ?? []).flatMap(({ run }) => run ?? [])])) {
    const part = { from, to: from + 1, ...state.wanted, source: state.source }
    state.take(partJob.work(algorithm, part, []), part)
  }
  state.probed = probeAsSaved(algorithm, { ...state.probing, runs: request.runs }, saved)
  return state
}

export const fixedAnswerOf = (
  algorithm: AnyAlgorithm,
  request: FuzzRequest,
  fixed: FixedRuns,
): Answer => {
  const { saved = [], repairedLimits = Infinity, onlyNamesDefects = false } = fixed
  const state = makeFixedRuns(algorithm, request, fixed.saved)
  const violations = state.violations()
  const onlyNamed = LIMITS.filter((name) => violations.some(({ ending }) => ending === name))
    .toSorted((one, other) => Number(one === 'long-work') - Number(other === 'long-work'))
    .slice(repairedLimits)
  const triesRepair = ({ ending }: Violation): boolean =>
    isDefect(ending) ? !onlyNamesDefects : onlyNamed.every((name) => name !== ending)
  const explain = (violation: Violation) => ({
    violation,
    ...explainedBy(saved, algorithm, violation, triesRepair(violation)),
  })
  return answerIn(
    state.result(currentHost().guarded(() => withRecall(algorithm, () => violations.map(explain)))),
  )
}
