/** Runs two versions of a lock with the same plans, and collects those with which only one of them violates a guarantee. */

import { isLock } from '#algorithms'
import type { AnyAlgorithm } from '#algorithms'
import type { GuaranteeName } from '#checkers'
import { seedOfRun, SimulationError } from '#sim'
import { planDrawer } from '../../draw/draw.ts'
import { withoutMissing } from '../../draw/request.ts'
import { currentHost } from '../../plan/host.ts'
import type { Plan } from '../../plan/plan.ts'
import { parametersOf } from '../../plan/resolve.ts'
import { beginRun } from '../../run/heartbeat.ts'
import { checkersOf, decides } from '../../run/outcome.ts'
import { run } from '../../run/run-plan.ts'
import type { RunResult } from '../../run/run-plan.ts'
import { signatureOf } from '../../shrink/signature.ts'
import { preparedPlans } from './prepared.ts'
import { PLAN_SEEDS } from '../campaign.ts'
import type { CampaignOptions, RunRange } from '../campaign.ts'
import { addBrokenOff, addRun, emptySum, failingRunOf } from '../sum.ts'
import type { CampaignSum, FailingRun } from '../sum.ts'

/** The two versions of a lock. */
export interface Versions {
  readonly before: AnyAlgorithm
  readonly after: AnyAlgorithm
}
/** One of them. */
export type Side = keyof Versions
/** Both, the new one first, because its defects matter more. */
export const SIDES = ['after', 'before'] as const

/** Whether a lock that documents no guarantees gives tokens. Then they should be in order. */
const hasOwnTokens = (algorithm: AnyAlgorithm): boolean =>
  isLock(algorithm) &&
  algorithm.claims.length === 0 &&
  algorithm.gives(parametersOf(algorithm, {}) as never).token

const isCompared = (algorithm: AnyAlgorithm, guarantee: GuaranteeName): boolean =>
  decides(algorithm, guarantee) || (guarantee === 'fencing' && hasOwnTokens(algorithm))

/** The guarantees to compare: those that decide for one of the versions, and fencing if it gives tokens. */
export const comparedGuarantees = (
  { before, after }: Versions,
  asked?: GuaranteeName,
): readonly GuaranteeName[] =>
  asked === undefined
    ? checkersOf(after)
        .map(({ guarantee }) => guarantee)
        .filter((guarantee) => isCompared(before, guarantee) || isCompared(after, guarantee))
    : [asked]

/**
 * The plans by number. The first are prepared, because random faults rarely trigger some failures. The others are drawn for both
 * versions in turn, because a lock that renews its lease gets longer work.
 *
 * @throws InputError for a parameter that one of the versions does not have
 */
export const comparedPlans = (
  versions: Versions,
  { seed, ...options }: CampaignOptions,
): ((number: number) => Plan) => {
  const both = SIDES.map((side) => versions[side])
  const draws = both.map((algorithm) => planDrawer(algorithm, options) as (seed: number) => Plan)
  const { faults } = options
  const prepared = both
    .flatMap((algorithm) => preparedPlans(algorithm, options))
    .filter(
      (plan) =>
        plan.faults.every(({ kind }) => faults?.includes(kind) ?? true) &&
        Object.keys(plan.parameters).every((name) =>
          both.every(({ parameters }) => Object.hasOwn(parameters, name)),
        ),
    )
  return (number) => {
    const draw = draws[number % draws.length] as (seed: number) => Plan
    const plan = prepared[number] ?? draw(seedOfRun(seed, number) % PLAN_SEEDS)
    return both.reduce(withoutMissing, plan)
  }
}

/** A run with which only one version violates a guarantee, perhaps by chance. */
export interface Suspect extends FailingRun {
  readonly failing: Side
  readonly guarantee: GuaranteeName
  /** Kinds of the faults that took effect, as text. */
  readonly signature: string
}

/** The result of some runs. Results can be added and sent as JSON. */
export interface Comparison {
  /** What each version did. */
  readonly sums: Readonly<Record<Side, CampaignSum>>
  readonly suspects: readonly Suspect[]
}

/** Threads report this number before each run, so that the version is known whose code hangs. */
const beatOf = (number: number, side: Side): number => number * SIDES.length + SIDES.indexOf(side)

/** The run and the version of such a number. */
export const runOfBeat = (beat: number): { readonly number: number; readonly side: Side } => ({
  number: Math.floor(beat / SIDES.length),
  side: SIDES[beat % SIDES.length] as Side,
})

const suspectsOf = (
  number: number,
  results: Readonly<Record<Side, RunResult>>,
): readonly Suspect[] =>
  SIDES.flatMap((failing) => {
    const { verdicts, plan, landed } = results[failing]
    const others = results[failing === 'after' ? 'before' : 'after'].verdicts
    return verdicts.flatMap(({ guarantee, verdict }, index) =>
      verdict !== 'violated' || others[index]?.verdict === 'violated'
        ? []
        : [
            {
              ...failingRunOf(number, results[failing]),
              failing,
              guarantee,
              signature: signatureOf(plan, landed).join(' '),
            },
          ],
    )
  })

/** Compares both versions in some runs. */
export const compareRuns = (
  versions: Versions,
  options: CampaignOptions,
  { from, to, skip = [] }: RunRange,
): Comparison => {
  const planOf = comparedPlans(versions, options)
  const wanted = [...comparedGuarantees(versions, options.guarantee), 'contention']
  const checkers = checkersOf(versions.after).filter(({ guarantee }) => wanted.includes(guarantee))
  const sums = { before: emptySum(), after: emptySum() }
  const suspects: Suspect[] = []
  const runOne = (side: Side, number: number, plan: Plan): RunResult | undefined => {
    beginRun(beatOf(number, side))
    try {
      const result = run(plan, { algorithm: versions[side], checkers })
      addRun(sums[side], number, plan, result)
      return result
    } catch (error) {
      if (!(error instanceof SimulationError)) throw error
      addBrokenOff(sums[side], plan, { run: number, seed: plan.seed, message: error.message })
      return undefined
    }
  }
  currentHost().guarded(() => {
    for (let number = from; number < to; number++) {
      if (skip.includes(number)) continue
      const plan = planOf(number)
      const after = runOne('after', number, plan)
      const before = runOne('before', number, plan)
      if (after !== undefined && before !== undefined) {
        suspects.push(...suspectsOf(number, { before, after }))
      }
    }
  })
  return { sums, suspects }
}
