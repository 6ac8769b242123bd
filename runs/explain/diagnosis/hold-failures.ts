/** The failures that make the answer on a lock: which guarantees show them, and which of many failing runs get a certain name. */

import type { AnyAlgorithm } from '#algorithms'
import type { AskedGuarantee, GuaranteeName } from '#checkers'
import { isAsked, membersOf } from '#checkers'
import type { FactEvent } from '#sim'
import { explainedBy, HARMFUL } from '../../engine/endings/hold-readers.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { isScripted } from '../../engine/plan/work.ts'
import type { RunResult } from '../../engine/run/run-plan.ts'
import { isUnrecoverable } from '../shrink/unrecoverable.ts'
import { checkersFor, workloadOf } from '../../engine/workloads/index.ts'
import { diagnose, explainerOf } from './diagnose.ts'
import { isDefect } from '../../engine/endings/endings.ts'
import type { Ending } from '../../engine/endings/endings.ts'
import { isClaimed } from '../../engine/run/outcome.ts'
import { measureLock } from '../../engine/runner/measure-lock.ts'
import type { Runner } from '../../engine/runner/runner.ts'
import { endingOf } from './how-it-ended.ts'
import { announceFailure } from './announce.ts'
import type { FailingRun } from './failing-run.ts'
import { isPeers, worksInTransaction } from '#algorithms'
import { parametersOf } from '../../engine/plan/resolve.ts'

/** Guarantees whose violation does no harm by itself. In a systematic run they show a broken rule. */
const TELLING: readonly GuaranteeName[] = ['exclusion/belief', 'fencing', 'exclusion/validity']

/** Peers have no lease that could end early, so two holders are never harmless, and they are what damages the data. */
const HARMFUL_TO_PEERS: readonly GuaranteeName[] = [
  'exclusion/belief',
  'exclusion/effect',
  'invariant',
  'deadlock-freedom',
  'starvation',
]

/** The guarantees whose violation harms the users of this lock. With servers, starvation counts only if the lock claims to prevent it. */
const harmfulTo = (algorithm: AnyAlgorithm): readonly GuaranteeName[] => {
  if (isPeers(algorithm)) return HARMFUL_TO_PEERS
  return isClaimed(algorithm, 'starvation') ? [...HARMFUL, 'starvation'] : HARMFUL
}

/** The guarantees to read endings from: the one that was asked for, or else those that can show harm or a defect. */
export const answeringGuarantees = (
  algorithm: AnyAlgorithm,
  asked?: AskedGuarantee,
  plan?: Plan,
): readonly GuaranteeName[] => {
  if (workloadOf(algorithm).failures === undefined) return []
  if (asked !== undefined) return membersOf(asked)
  if (isPeers(algorithm)) return HARMFUL_TO_PEERS
  return [
    ...harmfulTo(algorithm),
    ...(plan !== undefined && isScripted(plan) ? TELLING : TELLING.slice(0, 1)),
  ]
}

/** The checkers for those guarantees. */
export const answeringCheckers = (...asked: Parameters<typeof answeringGuarantees>) =>
  checkersFor(asked[0], ...answeringGuarantees(...asked).flatMap((one) => [one, explainedBy(one)]))

/** Work in the transaction that has the lock cannot write once it has lost the lock. */
const endsWithItsLock = (runner: Runner, plan: Plan): boolean =>
  worksInTransaction(runner.algorithm, parametersOf(runner.algorithm, plan.parameters)) &&
  measureLock(runner, plan.parameters).carrier === 'connection'

/** A store that checks tokens hides defects. One that compares and sets needs no exclusion. */
const countsHarmless = (runner: Runner, result: RunResult): boolean => {
  const { fencing } = result.setup
  return (
    fencing !== 'compare' &&
    (fencing !== 'off' || isScripted(result.plan)) &&
    !endsWithItsLock(runner, result.plan)
  )
}

/** The same rule, broken in the same stage, is one mistake, whichever guarantees it violates. */
export const isSameMistake = (one: Ending, other: Ending): boolean =>
  one.rule === other.rule && one.breach?.stage === other.breach?.stage

/** Puts the defects of a run in the order in which their mistakes happen, because a later one may only follow from the first. Limits keep their places. */
const earliestFirst = <One extends { readonly seen: Ending }>(all: readonly One[]): One[] => {
  const defects = all.filter(({ seen }) => isDefect(seen.name))
  const beginOf = ({ seen }: One): number =>
    Math.min(
      Number.MAX_VALUE,
      ...defects.flatMap((one) =>
        isSameMistake(one.seen, seen) ? (one.seen.breach?.atMs ?? []) : [],
      ),
    )
  const sorted = defects.toSorted((one, other) => beginOf(one) - beginOf(other))
  return all.map((one) => sorted[defects.indexOf(one)] ?? one)
}

/** The failures of a run, the earliest mistake first. `asked` is the guarantee that the user named, if any. */
export const failuresIn = (
  runner: Runner,
  result: RunResult,
  facts: readonly FactEvent[],
  asked?: AskedGuarantee,
): readonly FailingRun[] => {
  const { algorithm, plan, landed } = result
  if (isUnrecoverable(plan, landed)) return []
  const all = answeringGuarantees(algorithm, asked, plan).flatMap((guarantee) => {
    const isHarmful = isAsked(guarantee, asked) || harmfulTo(algorithm).includes(guarantee)
    if (!isHarmful && !countsHarmless(runner, result)) return []
    const seen = endingOf(runner, result, facts, guarantee)
    if (seen === undefined || !(isHarmful || isDefect(seen.name))) return []
    return [{ guarantee, seen, isDefectOnly: !isHarmful }]
  })
  return earliestFirst(all).map(({ seen, ...failure }) => ({ ...failure, ending: seen.name, plan }))
}

/**
 * Runs a plan with the checkers that can show failures.
 *
 * @throws SimulationError if the lock's own code fails
 */
export const runForFailures = (runner: Runner, plan: Plan, asked?: AskedGuarantee) => {
  const checkers = answeringCheckers(runner.algorithm, asked, plan)
  const { result, facts } = runner.run(plan, 'facts', { checkers })
  return { failures: failuresIn(runner, result, facts, asked), events: result.events }
}

/** A failure with the name that it has after its plan was reduced; undefined if it does not count then. */
export const confirmFailure = <One extends FailingRun>(
  runner: Runner,
  failure: One,
): One | undefined => {
  const { guarantee, plan, isDefectOnly = false } = failure
  const found = diagnose({ runner, guarantee }, plan)
  if (found === undefined || (isDefectOnly && !isDefect(found.ending.name))) return undefined
  announceFailure({ runner, guarantee }, found)
  return { ...failure, ending: found.ending.name, diagnosis: found }
}

/** Failures that look like the same defect and are examined. Most of those that need a limit as well are like their neighbours. */
export const EXAMINED_MAX = 6

/** The first of these failures for each guarantee and ending, with the name that it has after reducing its plan. */
export const confirmEachEnding = <One extends FailingRun>(
  runner: Runner,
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
    const isUnsure = explainerOf(runner.algorithm).needsDiagnosis(failure.ending)
    if (isUnsure) begun(failure)
    const named = isUnsure ? confirmFailure(runner, failure) : failure
    if (named !== undefined && !first.has(keyOf(named))) first.set(keyOf(named), named)
  }
  return [...first.values()]
}
