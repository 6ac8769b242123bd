/** The failures that make the answer on a lock: which guarantees show them, and which of many failing runs get a certain name. */

import type { AnyAlgorithm } from '#algorithms'
import type { GuaranteeName } from '#checkers'
import type { FactEvent } from '#sim'
import { explainedBy, HARMFUL } from '../../engine/endings/hold-readers.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { isScripted } from '../../engine/plan/work.ts'
import { runOrRecall } from '../../engine/runner/recall.ts'
import type { RunResult } from '../../engine/run/run-plan.ts'
import { isUnrecoverable } from '../shrink/unrecoverable.ts'
import { checkersFor, workloadOf } from '../../engine/workloads/index.ts'
import { diagnose } from './diagnose.ts'
import { isDefect } from '../../engine/endings/endings.ts'
import { endingOf } from './how-it-ended.ts'
import { measureNature } from '../../plans/systematic/lock-nature.ts'
import { announceFailure } from './announce.ts'
import type { FailingRun } from './failing-run.ts'

/** Guarantees whose violation does no harm by itself. In a fixed run they show a broken rule. */
const TELLING: readonly GuaranteeName[] = ['exclusion/belief', 'fencing', 'exclusion/validity']

/** The guarantees to read endings from: the one that was asked for, or else those that can show harm or a defect. */
export const answeringGuarantees = (
  algorithm: AnyAlgorithm,
  asked?: GuaranteeName,
  plan?: Plan,
): readonly GuaranteeName[] => {
  if (workloadOf(algorithm).readEnding === undefined) return []
  if (asked !== undefined) return [asked]
  return [...HARMFUL, ...(plan !== undefined && isScripted(plan) ? TELLING : TELLING.slice(0, 1))]
}

/** The checkers for those guarantees. */
export const answeringCheckers = (...asked: Parameters<typeof answeringGuarantees>) =>
  checkersFor(asked[0], ...answeringGuarantees(...asked).flatMap((one) => [one, explainedBy(one)]))

/** Work in the transaction that has the lock cannot write once it has lost the lock. */
const endsWithItsLock = ({ algorithm, plan }: RunResult): boolean =>
  algorithm.realCode?.hooks.transaction !== undefined &&
  measureNature(algorithm, plan.parameters).carrier === 'connection'

/** A store that checks tokens hides defects. One that compares and sets needs no exclusion. */
const countsHarmless = (result: RunResult): boolean => {
  const { fencing } = result.setup
  return (
    fencing !== 'compare' &&
    (fencing !== 'off' || isScripted(result.plan)) &&
    !endsWithItsLock(result)
  )
}

/** The failures of a run. `asked` is the guarantee that the user named, if any. */
export const failuresIn = (
  result: RunResult,
  facts: readonly FactEvent[],
  asked?: GuaranteeName,
): readonly FailingRun[] => {
  const { algorithm, plan, landed } = result
  if (isUnrecoverable(plan, landed)) return []
  return answeringGuarantees(algorithm, asked, plan).flatMap((guarantee) => {
    const isHarmful = guarantee === asked || HARMFUL.includes(guarantee)
    if (!isHarmful && !countsHarmless(result)) return []
    const ending = endingOf(result, facts, guarantee)?.name
    if (ending === undefined || !(isHarmful || isDefect(ending))) return []
    return [{ guarantee, ending, plan, isDefectOnly: !isHarmful }]
  })
}

/**
 * Runs a plan with the checkers that can show failures.
 *
 * @throws SimulationError if the lock's own code fails
 */
export const runForFailures = (algorithm: AnyAlgorithm, plan: Plan, asked?: GuaranteeName) => {
  const checkers = answeringCheckers(algorithm, asked, plan)
  const { result, facts } = runOrRecall(plan, { algorithm, checkers })
  return { failures: failuresIn(result, facts, asked), events: result.events }
}

/** A failure with the name that it has after its plan was reduced; undefined if it does not count then. */
export const confirmFailure = <One extends FailingRun>(
  algorithm: AnyAlgorithm,
  failure: One,
): One | undefined => {
  const { guarantee, plan, isDefectOnly = false } = failure
  const found = diagnose({ algorithm, guarantee }, plan)
  if (found === undefined || (isDefectOnly && !isDefect(found.ending.name))) return undefined
  announceFailure({ algorithm, guarantee }, found)
  return { ...failure, ending: found.ending.name }
}

/** Failures that look like the same defect and are examined. Most of those that need a limit as well are like their neighbours. */
export const EXAMINED_MAX = 6

/** The first of these failures for each guarantee and ending, with the name that it has after reducing its plan. */
export const confirmEachEnding = <One extends FailingRun>(
  algorithm: AnyAlgorithm,
  failures: Iterable<One>,
  begun: (failure: One) => void = () => undefined,
): readonly One[] => {
  const first = new Map<string, One>()
  const examined = new Map<string, number>()
  const keyOf = ({ guarantee, ending }: FailingRun): string => `${guarantee} ${ending}`
  for (const failure of failures) {
    const key = keyOf(failure)
    const tries = examined.get(key) ?? 0
    if (first.has(key) || tries === EXAMINED_MAX) continue
    examined.set(key, tries + 1)
    // The limit of a lock is confirmed when its plan is shrunk.
    const isUnsure = isDefect(failure.ending) || workloadOf(algorithm).namesByFault
    if (isUnsure) begun(failure)
    const named = isUnsure ? confirmFailure(algorithm, failure) : failure
    if (named !== undefined && !first.has(keyOf(named))) first.set(keyOf(named), named)
  }
  return [...first.values()]
}
