/** Random plans as a fast-check arbitrary, for your own properties. */

import fc from 'fast-check'
import type { AnyAlgorithm } from '#algorithms'
import { planDrawer } from '../plans/random/draw.ts'
import type { PlanOptions } from '../plans/random/draw.ts'
import { LocksimBug } from '#sim'
import { PLAN_FORMAT } from '../engine/plan/plan.ts'
import type { Plan } from '../engine/plan/plan.ts'
import { weakenings } from '../explain/shrink/weaken.ts'
import { PLAN_SEEDS } from '../commands/fuzz/campaign.ts'
import { Runner } from '../engine/runner/runner.ts'

/** Not made of fast-check's combinators, so that these plans are drawn and shrunk like all others. */
class Plans extends fc.Arbitrary<Plan> {
  private readonly algorithm: AnyAlgorithm
  private readonly draw: (seed: number) => Plan

  constructor(algorithm: AnyAlgorithm, options: PlanOptions) {
    super()
    this.algorithm = algorithm
    const draw = planDrawer(algorithm, options)
    if ('skip' in draw) throw new LocksimBug('only a fault class can be unable to affect a lock')
    this.draw = draw
  }

  generate(random: fc.Random): fc.Value<Plan> {
    return new fc.Value(this.draw(random.nextInt(0, PLAN_SEEDS - 1)), undefined)
  }

  canShrinkWithoutContext(value: unknown): value is Plan {
    return (
      typeof value === 'object' && value !== null && (value as Partial<Plan>).format === PLAN_FORMAT
    )
  }

  shrink(plan: Plan): fc.Stream<fc.Value<Plan>> {
    const { algorithm } = this
    const weaker = function* (): Generator<fc.Value<Plan>, void, void> {
      for (const candidate of weakenings(plan, new Runner(algorithm)))
        yield new fc.Value(candidate, undefined)
    }
    return fc.stream(weaker())
  }
}

/**
 * Random plans for a lock, as an arbitrary of fast-check. Use it in your own properties:
 * `fc.assert(fc.property(plansFor(lock), (plan) => …))`. Every plan can be run. Shrinking gives plans that are one step
 * weaker.
 *
 * @throws InputError for parameters that the lock does not have
 */
export const plansFor = (algorithm: AnyAlgorithm, options: PlanOptions = {}): fc.Arbitrary<Plan> =>
  new Plans(algorithm, options)
