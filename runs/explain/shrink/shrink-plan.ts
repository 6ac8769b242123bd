/** Shrinking: reduces a plan that fails to a smallest one that still fails. */

import { membersOf } from '#checkers'
import { SimulationError } from '#sim'
import type { Plan } from '../../engine/plan/plan.ts'
import type { RunOptions, RunResult } from '../../engine/run/run-plan.ts'
import { isSame } from '../../engine/plan/defaults.ts'
import type { Runner } from '../../engine/runner/runner.ts'
import { checkersFor } from '../../engine/workloads/index.ts'
import type { Reduction } from './reduction.ts'
import { isUnrecoverable } from './unrecoverable.ts'
import { removals, roughWeakenings, weakenings, weakeningsByPart } from './weaken.ts'

/** Whether a plan still fails. Any condition can be used: a violated guarantee, or a function of the user. */
export type Fails = (plan: Plan) => boolean

/** The result of shrinking. */
export interface Shrunk {
  readonly plan: Plan
  /** The number of plans that were tried. */
  readonly tries: number
  /** Whether the result is 1-minimal: every plan that is one step weaker was tried and does not fail. False if the tries or the time ran out. */
  readonly minimal: boolean
  /** The number of plans that are one step weaker than the result. If it is minimal, each of them was tried. */
  readonly weaker: number
}

/** Turns a condition on the result of a run into one on its plan. A plan on which the lock's own code fails does not count. */
export const failsWhere =
  (
    runner: Runner,
    wanted: (result: RunResult) => boolean,
    options: Pick<RunOptions, 'checkers' | 'extraRequest'> = {},
  ): Fails =>
  (plan) => {
    try {
      return wanted(runner.run(plan, 'facts', options).result)
    } catch (error) {
      if (error instanceof SimulationError) return false
      throw error
    }
  }

/** Whether a plan violates this guarantee, and not only because it waits for a promotion that never happens. */
export const breaks = (
  runner: Runner,
  guarantee: string,
  options: Pick<RunOptions, 'extraRequest'> = {},
): Fails =>
  failsWhere(
    runner,
    ({ verdicts, plan, landed }) =>
      verdicts.some(({ verdict }) => verdict === 'violated') && !isUnrecoverable(plan, landed),
    { ...options, checkers: checkersFor(runner.algorithm, ...membersOf(guarantee)) },
  )

/** The limits of shrinking. */
export interface ShrinkOptions {
  /** Maximum number of plans to try. */
  readonly triesMax?: number
  /** Fields of the plan that must not change, e.g. parameters that the user set. */
  readonly keep?: readonly (keyof Plan)[]
}

const keeps = (candidate: Plan, plan: Plan, fields: readonly (keyof Plan)[]): boolean =>
  fields.every((field) => isSame(candidate[field], plan[field]))

const weakerThan = (plan: Plan, runner: Runner, fields: readonly (keyof Plan)[]): number =>
  new Set(
    [...weakenings(plan, runner)]
      .filter((weaker) => keeps(weaker, plan, fields))
      .map((weaker) => JSON.stringify(weaker)),
  ).size

/** The default limit. */
const TRIES_MAX = 20_000

/**
 * After a successful step, it continues with the same part of the plan and not from the beginning, because steps that
 * did not work before mostly still do not. It ends when no step works for any part.
 */
const weakenBy = (
  parts: readonly Reduction[],
  runner: Runner,
  plan: Plan,
  fails: Fails,
  { triesMax = TRIES_MAX, keep = [] }: ShrinkOptions,
): Omit<Shrunk, 'weaker'> => {
  let smallest = plan
  let tries = 0
  // The condition is deterministic, so plans that did not fail need not be tried again.
  const held = new Set<string>()
  const stillFails = (candidate: Plan): boolean => {
    if (!keeps(candidate, plan, keep)) return false
    const text = JSON.stringify(candidate)
    if (held.has(text)) return false
    tries++
    if (fails(candidate)) return true
    held.add(text)
    return false
  }

  const count = parts.length
  for (let part = 0, inVain = 0; inVain < count; part = (part + 1) % count) {
    const weaken = parts[part] as Reduction
    let worked = false
    let from = 0
    for (let goOn = true; goOn;) {
      goOn = false
      let index = 0
      for (const candidate of weaken(smallest, runner)) {
        if (index++ < from) continue
        if (tries === triesMax || runner.deadline.hasPassed())
          return { plan: smallest, tries, minimal: false }
        if (!stillFails(candidate)) continue
        smallest = candidate
        from = index - 1
        goOn = true
        worked = true
        break
      }
    }
    inVain = worked ? 0 : inVain + 1
  }
  return { plan: smallest, tries, minimal: true }
}

/** Weakens a plan one part at a time while it fails. The same plan and condition give the same smallest plan. */
export const shrink = (
  runner: Runner,
  plan: Plan,
  fails: Fails,
  options: ShrinkOptions = {},
): Shrunk => {
  const shrunk = weakenBy(weakeningsByPart, runner, plan, fails, options)
  return { ...shrunk, weaker: weakerThan(shrunk.plan, runner, options.keep ?? []) }
}

/** Only removes faults, clients and jobs. Amounts and times stay, so the result is not 1-minimal. */
export const removeNeedless = (
  runner: Runner,
  plan: Plan,
  fails: Fails,
  options: ShrinkOptions = {},
): Shrunk => ({
  ...weakenBy(removals, runner, plan, fails, options),
  minimal: false,
  weaker: 0,
})

/** Takes only the largest steps, in about a tenth of the tries. The result has one cause, but odd times and names. */
export const shrinkRoughly = (
  runner: Runner,
  plan: Plan,
  fails: Fails,
  options: ShrinkOptions,
): Plan => weakenBy(roughWeakenings, runner, plan, fails, options).plan
