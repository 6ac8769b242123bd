/** Finds a seed whose run tests a lock, after one that was inconclusive. */

import type { AnyAlgorithm } from '#algorithms'
import { isRealCode } from '#algorithms'
import { SimulationError } from '#sim'
import { InputError } from '../../engine/plan/errors.ts'
import type { RunRequest } from '../../engine/plan/repeat.ts'
import { outcomeOf } from '../../engine/run/outcome.ts'
import { run } from '../../engine/runner/runner.ts'
import { planFor } from './request.ts'

const SEEDS_MAX = 30
/** Each run of real code loads its packages again. */
const SEEDS_MAX_OF_REAL_CODE = 5
/** For all runs together. */
const EVENTS_MAX = 300_000

/**
 * The next seed whose run with the same options is conclusive, and in which a fault takes effect, unless its class has none. Undefined if
 * there is none nearby.
 */
export const findNearbySeed = (lock: AnyAlgorithm, request: RunRequest): number | undefined => {
  const { seed: first = 0, under, guarantee } = request
  const seeds = isRealCode(lock) ? SEEDS_MAX_OF_REAL_CODE : SEEDS_MAX
  let eventsLeft = EVENTS_MAX
  for (let seed = first + 1; seed <= first + seeds && Number.isSafeInteger(seed); seed++) {
    try {
      const plan = planFor(lock, { ...request, seed })
      if ('skip' in plan) return undefined
      const result = run(
        { ...plan, eventsMax: Math.min(plan.eventsMax, eventsLeft) },
        { algorithm: lock },
      )
      eventsLeft -= result.events
      if (eventsLeft <= 0) return undefined
      // Not the exit code: a run may violate one guarantee, and leave the one in question untested.
      const { whyInconclusive } = outcomeOf(result.setup.lock, result, guarantee)
      const isDisturbed = under !== undefined || result.landed.length > 0
      if (whyInconclusive.length === 0 && isDisturbed) return seed
    } catch (error) {
      // The user has not asked for this run, so its error must not replace the answer.
      if (error instanceof SimulationError || error instanceof InputError) return undefined
      throw error
    }
  }
  return undefined
}
