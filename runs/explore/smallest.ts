/** Turns a run that violated a guarantee into a counterexample: shrinks its plan and explains it. */

import type { AnyAlgorithm } from '#algorithms'
import type { GuaranteeName } from '#checkers'
import { SimulationError } from '#sim'
import { diagnose } from '../answer/diagnose.ts'
import { isDefect } from '../answer/endings.ts'
import type { Ending, EndingName, Repair } from '../answer/endings.ts'
import { HARMFUL } from '../answer/hold-failures.ts'
import { repairOf } from '../answer/repair.ts'
import { shrinkEnding } from '../answer/shrink-ending.ts'
import { usualKindsOf } from '../draw/kinds.ts'
import { InputError } from '../plan/errors.ts'
import { currentHost } from '../plan/host.ts'
import { parsePlan } from '../plan/plan.ts'
import type { Plan } from '../plan/plan.ts'
import { beginRun } from '../run/heartbeat.ts'
import { counterexampleOf } from '../shrink/explain.ts'
import type { Counterexample } from '../shrink/counterexample.ts'
import { breaks, shrink } from '../shrink/shrink-plan.ts'
import type { Fails } from '../shrink/shrink-plan.ts'
import { planOfRun } from './campaign.ts'
import type { PlanSource } from './campaign.ts'
import { STATEFUL_CAUSE } from './rerun-check.ts'

/** A run of a campaign or of a probe, and the guarantee that it violated. */
export interface Violation {
  readonly source: PlanSource
  /** Its number in the campaign, counted from 0. A run of a probe has its plan instead. */
  readonly run?: number
  readonly plan?: Plan
  readonly guarantee: GuaranteeName
  /** How its hold ended, if it was chosen for that. Shrinking then preserves this. */
  readonly ending?: EndingName
  /** The guarantee that the user named, if any. */
  readonly asked?: GuaranteeName | undefined
  /** Do not shrink the plan: a smaller one has hung or crashed a thread. */
  readonly asDrawn?: boolean
}

/** The plan of such a run. */
export const planOfViolation = (
  algorithm: AnyAlgorithm,
  { source, run = 0, plan }: Violation,
): Plan => plan ?? planOfRun(algorithm, source, run)

/** A violation in words, for messages about a run that cannot be repeated. */
export const violationText = (algorithm: AnyAlgorithm, violation: Violation): string => {
  const { run, guarantee } = violation
  const { seed } = planOfViolation(algorithm, violation)
  return `${algorithm.name}, seed ${seed}: violated ${guarantee} in ${run === undefined ? 'a probe' : `run ${run + 1}`}`
}

/** The reason why a run has no counterexample: it did not violate the guarantee again. */
export interface Unrepeatable {
  readonly unrepeatable: string
}

/** A counterexample, and how its hold ended if the violation is about a hold. */
export interface Explained {
  readonly counterexample: Counterexample
  readonly ending?: Ending
  /** Given only for counterexamples that are part of the answer. */
  readonly repair?: Repair
}

/** Settings that the user asked for are not shrunk away. */
const askedFor = ({ parameters, fencing }: PlanSource): readonly (keyof Plan)[] => [
  ...(parameters === undefined ? [] : (['parameters'] as const)),
  ...(fencing === undefined ? [] : (['store'] as const)),
]

const shrunkViolation = (
  algorithm: AnyAlgorithm,
  violation: Violation,
  begun: (run: number) => void,
): Explained => {
  const { source, run = 0, guarantee, asDrawn = false } = violation
  const drawn = planOfViolation(algorithm, violation)
  const kinds = ('faults' in source ? source.faults : undefined) ?? usualKindsOf(algorithm)
  const isAllowed: Fails = ({ faults, workload }) => {
    begun(run)
    // Shrinking replaces faults with calmer kinds, which may be kinds that the user did not ask for.
    const keepsDue = source.due === undefined || workload.due !== undefined
    return keepsDue && faults.every(({ kind }) => kinds.includes(kind))
  }
  const options = { keep: askedFor(source), ...(asDrawn ? { triesMax: 0 } : {}) }
  const examined = { algorithm, guarantee }
  const diagnosis =
    violation.ending === undefined || asDrawn ? undefined : diagnose(examined, drawn)
  if (diagnosis !== undefined) {
    const { ending, ...shrunk } = shrinkEnding(examined, diagnosis, isAllowed, options)
    return {
      ending,
      counterexample: counterexampleOf({ ...examined, ...shrunk, everyFault: true }),
    }
  }
  const violates = breaks(algorithm, guarantee)
  const shrunk = shrink(algorithm, drawn, (plan) => isAllowed(plan) && violates(plan), options)
  return { counterexample: counterexampleOf({ ...examined, ...shrunk }) }
}

/** Shrinks the plan of a run while it still violates the guarantee. `begun` receives the run before each try. */
export const smallestOf = (
  algorithm: AnyAlgorithm,
  violation: Violation,
  begun: (run: number) => void = beginRun,
): Explained | Unrepeatable => {
  try {
    return currentHost().guarded(() => shrunkViolation(algorithm, violation, begun))
  } catch (error) {
    if (!(error instanceof InputError || error instanceof SimulationError)) throw error
    // Both plans violated the guarantee before, so the plan is not the reason.
    const what = `${violationText(algorithm, violation)}, but not every time the same plan was run`
    return { unrepeatable: `${what}\n${STATEFUL_CAUSE}` }
  }
}

/** The same with the ending of the smallest plan, and with its repair. */
export const explainedOf = (
  algorithm: AnyAlgorithm,
  violation: Violation,
  begun: (run: number) => void = beginRun,
): Explained | Unrepeatable => {
  const made = smallestOf(algorithm, violation, begun)
  const { guarantee, asked, asDrawn } = violation
  if ('unrepeatable' in made || asDrawn === true) return made
  const { counterexample } = made
  const plan = parsePlan(counterexample.plan)
  const examined = { algorithm, guarantee }
  return currentHost().guarded(() => {
    const ending = made.ending ?? diagnose(examined, plan)?.ending
    if (ending === undefined) return { counterexample }
    if (made.ending !== undefined || guarantee === asked || HARMFUL.includes(guarantee)) {
      return { counterexample, ending, repair: repairOf(examined, plan, ending) }
    }
    // A violation that does no harm accuses no lock.
    return isDefect(ending.name) ? { counterexample } : { counterexample, ending }
  })
}
