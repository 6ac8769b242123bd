/** Repeats a counterexample after its lock was edited: whether it still violates the guarantee, and if not, why. */

import { leaseMsOf } from '#algorithms'
import type { AnyAlgorithm } from '#algorithms'
import { inMs } from '#checkers'
import type { Verdict } from '#checkers'
import { describeMoment, SimulationError } from '#sim'
import { isSame } from '../../engine/plan/defaults.ts'
import { InputError } from '../../engine/plan/errors.ts'
import { parsePlan } from '../../engine/plan/plan.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { algorithmNamed, parametersOf } from '../../engine/plan/resolve.ts'
import { statedFor, withStatedText } from '../../engine/plan/service-options.ts'
import type { StatedOptions } from '../../engine/plan/service-options.ts'
import type { RunWithFacts } from '../../engine/run/run-plan.ts'
import { Runner } from '../../engine/runner/runner.ts'
import {
  hasFailover,
  onStatedServers,
  whyNoFailover,
} from '../../plans/scenarios/stated-servers.ts'
import { breaks } from '../../explain/shrink/shrink-plan.ts'
import type { Counterexample } from '../../explain/shrink/counterexample.ts'
import {
  firstDifferentLine,
  firstMissing,
  inWords,
  storyLines,
  outlineOf,
} from '../../explain/shrink/outline.ts'
import { plansAfterEdit } from '../../explain/shrink/similar-plans.ts'

/** The result of repeating a counterexample. */
export type Recheck =
  /** The guarantee is violated. `identical`: by exactly the same run. */
  | {
      readonly outcome: 'still broken'
      readonly identical: boolean
      /** The result as text. */
      readonly message: string
      /** A plan that violates it now: the recorded one, or a similar one. */
      readonly plan: Plan
    }
  /** The run was as expected, and the guarantee held, also under similar plans. */
  | { readonly outcome: 'no longer broken'; readonly message: string }
  /** Something that the counterexample needs did not happen. */
  | { readonly outcome: 'does not apply'; readonly message: string }

interface Attempt extends RunWithFacts {
  readonly verdict: Verdict | undefined
}

/** Runs a plan. Returns the error if the lock can no longer run it. */
const attempt = (
  algorithm: AnyAlgorithm,
  plan: Plan,
  guarantee: string,
): Attempt | { readonly failure: string } => {
  try {
    const { result, facts } = new Runner(algorithm).run(plan, 'facts')
    return { result, facts, verdict: result.verdicts.find((one) => one.guarantee === guarantee) }
  } catch (error) {
    // A node or a parameter was removed, or the edit has introduced an error.
    if (error instanceof InputError || error instanceof SimulationError)
      return { failure: error.message }
    throw error
  }
}

/** The first fault that never took effect. In a drawn plan, one that took effect is enough. */
const missedFault = (plan: Plan, landed: readonly number[]): string | undefined => {
  if (plan.drawn && landed.length > 0) return undefined
  const missed = plan.faults.findIndex((_fault, index) => !landed.includes(index))
  const fault = plan.faults[missed]
  return fault === undefined ? undefined : `fault ${missed} (${fault.kind}) never took effect`
}

/** The reason why the guarantee was not tested as before. Undefined if it was. */
const untested = (
  { story, guarantee }: Counterexample,
  plan: Plan,
  { result, facts, verdict }: Attempt,
): string | undefined => {
  const fault = missedFault(plan, result.landed)
  if (fault === undefined && verdict?.verdict === 'held') return undefined
  const missing = firstMissing(story, storyLines(facts))
  const expected =
    missing === undefined ? '' : `expected ${inWords(missing.line)} at step ${missing.step}`
  const why = fault ?? `${guarantee} is ${verdict?.verdict ?? 'not checked'}`
  return expected === '' ? why : `${expected}; ${why}`
}

const differenceWords = (recorded: readonly string[], story: readonly string[]): string => {
  const found = firstDifferentLine(recorded, story)
  return found === undefined
    ? 'the same story, with different messages or times in between'
    : `the story differs from step ${found.step} on: ${found.line}`
}

/**
 * Repeats a counterexample, on the servers that `service` and the module of the lock describe. If it no longer violates its guarantee, similar plans are tried first, because an edit that
 * adds a message should not invalidate it.
 *
 * @throws InputError if its lock does not exist
 */
export const recheck = (
  counterexample: Counterexample,
  algorithm: AnyAlgorithm = algorithmNamed(counterexample.algorithm),
  service: StatedOptions = {},
): Recheck => {
  const { guarantee, hash, story } = counterexample
  const recorded = parsePlan(counterexample.plan)
  const stated = statedFor(algorithm, service)
  const ruledOut = hasFailover(recorded) ? whyNoFailover(stated) : undefined
  if (ruledOut !== undefined) {
    return { outcome: 'does not apply', message: `does not apply any more: ${ruledOut}` }
  }
  const plan = onStatedServers(recorded, stated)
  const now = attempt(algorithm, plan, guarantee)
  if (!('failure' in now) && now.verdict?.verdict === 'violated') {
    const identical = now.result.hash === hash
    const message = identical
      ? 'still violated, by the same run'
      : `still violated; ${differenceWords(story, outlineOf(now.facts, now.verdict.witness))}`
    return { outcome: 'still broken', identical, message, plan }
  }

  const isBroken = breaks(new Runner(algorithm), guarantee)
  let tried = 0
  for (const near of plansAfterEdit(plan, presentLease(algorithm, plan))) {
    tried++
    if (canRun(isBroken, near)) {
      const message = `still violated, by a similar plan (no. ${tried}): ${changeOf(plan, near)}`
      return { outcome: 'still broken', identical: false, message, plan: near }
    }
  }
  const why = 'failure' in now ? now.failure : untested(counterexample, plan, now)
  return why === undefined
    ? {
        outcome: 'no longer broken',
        message: `no longer violated: ${guarantee} was tested and held${withStatedText(stated)}, also under ${tried} similar plans`,
      }
    : {
        outcome: 'does not apply',
        message: `does not apply any more: ${why}; ${tried} similar plans do not violate ${guarantee} either`,
      }
}

/** The lease of the lock with the parameters of the plan, without those that the lock no longer has. */
const presentLease = (algorithm: AnyAlgorithm, { parameters }: Plan): number => {
  const known = Object.entries(parameters).filter(([name]) =>
    Object.hasOwn(algorithm.parameters, name),
  )
  return leaseMsOf(algorithm, parametersOf(algorithm, Object.fromEntries(known)))
}

/** Whether a similar plan violates the guarantee. A plan with names that no longer exist does not. */
const canRun = (isBroken: (plan: Plan) => boolean, plan: Plan): boolean => {
  try {
    return isBroken(plan)
  } catch (error) {
    if (error instanceof InputError) return false
    throw error
  }
}

/** The changes of a similar plan, as text. */
const changeOf = (plan: Plan, near: Plan): string => {
  const moved = near.faults.flatMap((fault, index) =>
    fault === plan.faults[index] ? [] : [`fault ${index} ${describeMoment(fault.at)}`],
  )
  const faults = moved.length > 1 ? ['faults of other lengths, at other times'] : moved
  const { workMs } = near.workload
  return [
    ...faults,
    ...(workMs === plan.workload.workMs ? [] : [`work of ${inMs(workMs)}`]),
    ...(isSame(near.workload.startMs, plan.workload.startMs) ? [] : ['other starts']),
    ...(near.seed === plan.seed ? [] : [`seed ${near.seed}`]),
  ].join(', ')
}
