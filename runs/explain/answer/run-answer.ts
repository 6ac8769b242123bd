/** The answer on one run: its cause, ending and repair, found by running similar plans. */

import type { AnyAlgorithm, Caveat } from '#algorithms'
import { isOperation } from '#algorithms'
import type { GuaranteeName } from '#checkers'
import type { TraceEvent } from '#sim'
import { isDefect } from '../../engine/endings/endings.ts'
import { HARMFUL } from '../../engine/endings/hold-readers.ts'
import { given, isSame, omitted } from '../../engine/plan/defaults.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { priceWarnings } from '../../engine/plan/priced-settings.ts'
import { KIND_WORDS } from '../../engine/plan/run-kinds.ts'
import { sharingWords } from '../../engine/plan/shared-process.ts'
import { isScripted } from '../../engine/plan/work.ts'
import { mainViolation, outcomeOf } from '../../engine/run/outcome.ts'
import type { EndedRun, Outcome } from '../../engine/run/outcome.ts'
import type { RunSetup } from '../../engine/run/setup.ts'
import { warningsOn } from '../../engine/run/unjudged-work.ts'
import { Runner } from '../../engine/runner/runner.ts'
import {
  causeAndHarmOf,
  causeSentence,
  findNeededClocks,
  findNeededFaults,
} from '../shrink/cause.ts'
import type { CauseAndHarm } from '../shrink/cause.ts'
import { runForJobFacts } from '../shrink/necessary.ts'
import { advise, nameAdvice } from './advise.ts'
import { assumedOf, byNumbers, withRemedy } from './answer.ts'
import type { Answer, Explanation } from './answer.ts'
import { diagnose } from '../diagnosis/diagnose.ts'
import { observe } from '../diagnosis/observe-run.ts'
import { countFaults } from '../diagnosis/failing-run.ts'
import type { FailingRun } from '../diagnosis/failing-run.ts'
import { confirmFailure, isSameMistake, runForFailures } from '../diagnosis/hold-failures.ts'

/** A run that has ended, or a saved trace. */
export interface RunToAnswer extends EndedRun {
  readonly setup: RunSetup
  readonly caveats?: readonly Caveat[] | undefined
  /** The lock, if the plan may be run again. Without it, the answer has no ending and no repair. */
  readonly algorithm?: AnyAlgorithm | undefined
  /** The guarantee that the user named, if any. */
  readonly asked?: string | undefined
  /** The guarantee whose violation is explained; the worst one if left out. */
  readonly explained?: string | undefined
}

/** Only its first finding is examined. */
export type RunAnswer = Outcome &
  Answer<Explanation & { readonly cause: CauseAndHarm; readonly sentence: string }> &
  Pick<EndedRun, 'defective'> & {
    /** Set if two holders are all that went wrong, and fencing has kept the data safe from them. */
    readonly isSavedByFencing?: true
  }

/** A run with its answer, as every report takes it. */
export type WithAnswer<Run> = Run & { readonly answer: RunAnswer }

export interface AnswerOptions {
  /** What to look for: nothing, defects that change the exit code, or also cause and repair. */
  readonly effort?: 'none' | 'defects' | 'repair'
  /** The finding of a campaign that this run shows. Its repair is used as it is. */
  readonly known?: Omit<Explanation, 'guarantee'> | undefined
}

const HOLDS_MAX = 100
const FAULTS_MAX = 8

/** Whether a plan is so small that the report of a single run may repeat it to find out how its hold ended. */
const isQuickToDiagnose = ({ clients, rounds, faults, workload }: Plan): boolean =>
  clients * rounds <= HOLDS_MAX && (faults.length <= FAULTS_MAX || isScripted({ workload }))

/** The defects that this plan shows: first the one that needs the fewest faults, then the earliest. One that the store has made harmless counts only in a systematic run. */
const findDefects = (runner: Runner, plan: Plan): readonly FailingRun[] =>
  runForFailures(runner, plan)
    .failures.filter((one) => one.isDefectOnly !== true || isScripted(plan))
    .flatMap((one) => confirmFailure(runner, one) ?? [])
    .filter(({ ending }) => isDefect(ending))
    .toSorted(byNumbers(({ diagnosis }) => [countFaults(diagnosis ?? { plan })]))

/** The guarantee to explain instead of the usual one, if both show a defect and that mistake is worse. */
const findWorseThanUsual = (runner: Runner, plan: Plan, outcome: Outcome): string | undefined => {
  const usual = mainViolation(outcome)?.guarantee
  const seen = runForFailures(runner, plan).failures.filter(({ ending }) => isDefect(ending))
  if (seen.length < 2) return undefined
  const defects = findDefects(runner, plan)
  const [worst] = defects
  const told = defects.find(({ guarantee }) => guarantee === usual)?.diagnosis
  return told && worst?.diagnosis && !isSameMistake(told.ending, worst.diagnosis.ending)
    ? worst.guarantee
    : undefined
}

/** Whether only a defect would make the exit code 1, or a limit may hide that of a systematic run. */
export const mayHideDefect = ({ broken, undocumented }: Outcome, plan: Plan): boolean =>
  isScripted(plan)
    ? broken.length + undocumented.length > 0
    : broken.length === 0 &&
      undocumented.some((one) => HARMFUL.some((name) => name === one.guarantee))

const explainFinding = (runner: Runner, plan: Plan, guarantee: GuaranteeName): Explanation => {
  const found = diagnose({ runner, guarantee }, plan)
  if (found === undefined) return withRemedy({ guarantee }, runner.algorithm)
  const target = { runner, guarantee }
  const { ending } = found
  const advised = advise(target, found.plan, ending, { isQuick: true })
  if (advised.evidence === undefined || isSame(found.plan, plan))
    return { guarantee, ending, ...advised }
  // The steps must be those of this run, and not of the reduced one.
  const own = observe(target, plan).ending
  if (own?.name !== ending.name) return { guarantee, ending, repair: advised.repair }
  return {
    guarantee,
    ending: own,
    repair: advised.repair,
    ...given({ evidence: nameAdvice(target, plan, own).evidence }),
  }
}

/** A TTL hides a release that does nothing from an ordinary run. */
const flawWarnings = (algorithm: AnyAlgorithm | undefined): readonly string[] => {
  const flaw = algorithm?.realCode?.notes.flaw
  return flaw === undefined ? [] : [`\`fuzz\` tells whether this is a defect: ${flaw.hint}`]
}

const findJobFacts = (run: RunToAnswer, runner: Runner | undefined): readonly TraceEvent[] => {
  if (!KIND_WORDS[run.setup.lock.kind].namesRequests) return []
  if ('events' in run && Array.isArray(run.events)) return run.events
  return runner ? runForJobFacts(runner, run.plan) : []
}

const isSavedByFencing = (findings: RunAnswer['findings'], { broken }: Outcome): boolean =>
  findings[0]?.cause.isFenced === true &&
  findings.every(
    ({ guarantee, cause, ending }) =>
      !isDefect(ending?.name) &&
      (cause.isFenced === true || !broken.some((one) => one.guarantee === guarantee)),
  )

export const answerRun = (
  run: RunToAnswer,
  { effort = 'repair', known }: AnswerOptions = {},
): RunAnswer => {
  const { plan, setup, verdicts, algorithm, asked, explained = asked } = run
  const runner = algorithm && effort !== 'none' ? new Runner(algorithm) : undefined
  const quick = isQuickToDiagnose(plan) ? runner : undefined
  const isSuspect =
    quick !== undefined &&
    known?.ending === undefined &&
    mayHideDefect(outcomeOf(setup.lock, run, asked), plan)
  const ofFinding =
    explained !== undefined && isDefect(known?.ending?.name) ? [explained] : undefined
  const defective = isSuspect
    ? findDefects(quick, plan).map(({ guarantee }) => guarantee)
    : (ofFinding ?? run.defective)
  const outcome = outcomeOf(setup.lock, { ...run, defective }, asked)
  const findWorst = (): string | undefined => {
    if (isScripted(plan)) return defective?.[0]
    const isOpen = effort === 'repair' && known === undefined && outcome.broken.length > 1
    return quick && isOpen && !isOperation(quick.algorithm)
      ? findWorseThanUsual(quick, plan, outcome)
      : undefined
  }
  const main = mainViolation(outcome, explained ?? findWorst())
  const others = [...outcome.broken, ...outcome.undocumented].filter((one) => one !== main)
  const findings = (main === undefined ? [] : [main, ...others]).map((verdict) => {
    const guarantee = verdict.guarantee as GuaranteeName
    const isDeep = verdict === main && effort === 'repair'
    const needed = runner && isDeep ? findNeededFaults(runner, plan, guarantee) : undefined
    const clocks =
      runner && isDeep ? findNeededClocks(runner, plan, guarantee, needed) : plan.clocks
    const cause = causeAndHarmOf(
      { ...run, plan: { ...plan, clocks } },
      verdict,
      needed,
      findJobFacts(run, runner),
    )
    const found = { guarantee, cause, sentence: causeSentence(cause) }
    if (isDeep && known?.repair)
      return {
        ...found,
        ...given({ repair: known.repair, evidence: known.evidence, ending: known.ending }),
      }
    const needsRepair = isDeep && quick !== undefined && outcome.broken.length > 0
    if (!needsRepair) return found
    const full = { ...found, ...explainFinding(quick, plan, guarantee) }
    // Against a limit, nothing does more than the fencing that has just worked.
    const isSolved = cause.isFenced === true && !isDefect(full.ending?.name)
    return isSolved ? omitted(full, 'repair') : full
  })
  const effect = verdicts.find(({ guarantee }) => guarantee === 'exclusion/effect')
  const assumed = {
    service: plan.statedOptions ?? {},
    processes: sharingWords(plan, algorithm, setup.lock.kind),
    ...assumedOf(algorithm),
  }
  const warnings = [
    ...(algorithm && isOperation(algorithm)
      ? algorithm.errorNotesOf(findJobFacts(run, runner))
      : []),
    ...(run.caveats ?? []).map(({ text }) => text),
    ...warningsOn(algorithm, effect && effect.verdict === 'untested'),
    ...priceWarnings(algorithm, plan.parameters),
    ...(outcome.broken.length === 0 ? flawWarnings(algorithm) : []),
  ]
  return {
    ...outcome,
    findings,
    assumed,
    warnings,
    ...(isSavedByFencing(findings, outcome) && { isSavedByFencing: true }),
    ...given({ defective, inputs: algorithm?.realCode?.notes.inputs }),
  }
}

/** Adds the answer to a run, unless it has one. */
export const withAnswer = <Run extends RunToAnswer>(
  run: Run & { readonly answer?: RunAnswer },
  options?: AnswerOptions,
): WithAnswer<Run> => ({ ...run, answer: run.answer ?? answerRun(run, options) })
