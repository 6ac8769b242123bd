/** Finds the closest run that did not fail: one thing of the plan is changed, by as little as possible. */

import type { AnyAlgorithm } from '#algorithms'
import { isOperation } from '#algorithms'
import type { Verdict } from '#checkers'
import { membersOf } from '#checkers'
import { SimulationError } from '#sim'
import type { Plan } from '../../engine/plan/plan.ts'
import { weigh } from '../../engine/run/outcome.ts'
import { run } from '../../engine/runner/runner.ts'
import {
  amountsOfClocks,
  amountsOfFaults,
  amountsOfLease,
  amountsOfWork,
  withNextSeeds,
  withoutFaults,
} from './changes.ts'
import type { Amount, Changed } from './changes.ts'
import { roundestBetween } from './simpler-numbers.ts'

/** The closest run that violates nothing that this run violated: its plan, and what is different in words. */
export type Closest = Changed

/** Limit of runs for one search. */
const RUNS_MAX = 60

/** How many other seeds are tried. */
const SEEDS = 10

/** Bisecting ends when the next number that fails is nearer than this share of the original value. */
const EXACT_SHARE = 1 / 100

/** How much a run explains, the best first: all that was violated is held, or the guarantee in question, or it is untested. */
const GRADES = { allHeld: 0, held: 1, untested: 2, failed: 3 } as const
type Grade = (typeof GRADES)[keyof typeof GRADES]
type Grader = (plan: Plan) => Grade

/** The verdicts on a run; none if the lock's own code fails. */
const verdictsOf = (algorithm: AnyAlgorithm, plan: Plan): readonly Verdict<string>[] => {
  try {
    return run(plan, { algorithm }).verdicts
  } catch (error) {
    if (error instanceof SimulationError) return []
    throw error
  }
}

/** Runs plans and grades them, each plan once. After the limit of runs, further plans count as failed. */
const graderFor = (
  algorithm: AnyAlgorithm,
  original: Plan,
  guarantee: string,
  violated: readonly string[],
): Grader => {
  const gradeOf = (plan: Plan): Grade => {
    const verdicts = verdictsOf(algorithm, plan)
    const wordOn = (name: string) => verdicts.find((one) => one.guarantee === name)?.verdict
    const words = violated.map(wordOn)
    const { broken } = weigh(algorithm, verdicts, guarantee)
    if (broken.length > 0 || words.includes('violated')) return GRADES.failed
    if (words.every((word) => word === 'held')) return GRADES.allHeld
    const word = wordOn(guarantee)
    return word === 'held' || word === 'untested' ? GRADES[word] : GRADES.failed
  }
  const known = new Map<string, Grade>([[JSON.stringify(original), GRADES.failed]])
  return (plan) => {
    const key = JSON.stringify(plan)
    if (!known.has(key) && known.size < RUNS_MAX) known.set(key, gradeOf(plan))
    return known.get(key) ?? GRADES.failed
  }
}

/** An amount that was changed, and by which share of its value. */
interface Nearest {
  readonly changed: Changed
  readonly share: number
}

/** The change of an amount by as little as possible that gives a good enough run, as far as bisecting finds it. */
const nearestOf = (
  { value, limit, changed }: Amount,
  grade: Grader,
  worst: Grade,
): Nearest | undefined => {
  const gradeOf = (amount: number): Grade => grade(changed(amount).plan)
  let failing = value
  let passing = limit
  let passed = gradeOf(passing)
  if (passed === GRADES.failed) return undefined
  // Between the runs that fail and those in which nobody competes, there are often a few that test the guarantee and hold it.
  while (passed > worst || Math.abs(failing - passing) > Math.abs(value) * EXACT_SHARE) {
    const next = roundestBetween(passing, failing)
    if (next === undefined) break
    const found = gradeOf(next)
    if (found === GRADES.failed) failing = next
    else [passing, passed] = [next, found]
  }
  return passed > worst || passing === limit
    ? undefined
    : { changed: changed(passing), share: Math.abs((value - passing) / value) }
}

const nearestOfAll = (
  amounts: readonly Amount[],
  grade: Grader,
  worst: Grade,
): Changed | undefined =>
  amounts
    .flatMap((amount) => nearestOf(amount, grade, worst) ?? [])
    .toSorted((one, other) => one.share - other.share)[0]?.changed

/**
 * The closest run that did not fail, for a plan that violates this guarantee. It differs in one thing: a fault is shorter or smaller, a fault
 * is left out, the lease is longer, the work is shorter, or the seed is another; the first of these that helps. A run in which the guarantee
 * is tested and held comes before one in which nobody competes. Undefined if there is none, or if the plan does not violate the guarantee.
 */
export const closestHeld = (
  algorithm: AnyAlgorithm,
  plan: Plan,
  asked: string,
): Closest | undefined => {
  const violated = verdictsOf(algorithm, plan)
    .filter(({ verdict }) => verdict === 'violated')
    .map((verdict) => verdict.guarantee)
  const guarantee = membersOf(asked).find((one) => violated.includes(one))
  if (guarantee === undefined) return undefined
  const grade = graderFor(algorithm, plan, guarantee, violated)
  for (const worst of [GRADES.allHeld, GRADES.held, GRADES.untested]) {
    const isGood = (changed: Changed): boolean => grade(changed.plan) <= worst
    const found =
      nearestOfAll([...amountsOfFaults(plan), ...amountsOfClocks(plan)], grade, worst) ??
      withoutFaults(plan).find(isGood) ??
      nearestOfAll(amountsOfLease(plan, algorithm), grade, worst) ??
      nearestOfAll(isOperation(algorithm) ? [] : amountsOfWork(plan), grade, worst) ??
      withNextSeeds(plan, SEEDS).find(isGood)
    if (found !== undefined) return found
  }
  return undefined
}
