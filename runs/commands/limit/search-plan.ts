/** The plans of `limit`, in which every message takes the same time, and how they are run. */

import type { AnyAlgorithm, Fencing } from '#algorithms'
import { SimulationError } from '#sim'
import { filledPlan, given } from '../../engine/plan/defaults.ts'
import type { Parameters } from '../../engine/plan/fencing.ts'
import { referenceOf } from '../../engine/plan/loaded.ts'
import { PLAN_FORMAT } from '../../engine/plan/plan.ts'
import type { Plan, PlanInput } from '../../engine/plan/plan.ts'
import { planCommand } from '../../engine/plan/repeat.ts'
import type { StatedOptions } from '../../engine/plan/service-options.ts'
import type { RunResult } from '../../engine/run/run-plan.ts'
import type { DetailOptions } from '../../engine/runner/details.ts'
import type { Runner } from '../../engine/runner/runner.ts'
import { withStated } from '../../plans/scenarios/stated-servers.ts'
import { workloadOf } from '../../engine/workloads/index.ts'
import { LATENCY_MS } from './pause-answer.ts'

/** What all runs of a search have in common. */
export interface PlanBasis {
  readonly runner: Runner
  /** The lock of that runner. */
  readonly lock: AnyAlgorithm
  readonly careful: boolean
  /** Those that the user has set. */
  readonly parameters: Parameters
  /** Undefined if the lock decides. */
  readonly fencing: Fencing | undefined
  readonly stated: StatedOptions
}

/** Time for the clients to connect and to get the lock, besides their work and the pause. */
const SPARE_MS = 60_000

/** A plan with time for `afterMs`, and some to spare. */
export const planWith = (
  { lock, careful, parameters, fencing, stated }: PlanBasis,
  { seed, clients, workload, faults }: Pick<PlanInput, 'seed' | 'clients' | 'workload' | 'faults'>,
  afterMs: number,
): Plan =>
  withStated(
    filledPlan({
      format: PLAN_FORMAT,
      algorithm: referenceOf(lock),
      parameters,
      seed,
      clients,
      workload: { ...workload, careful },
      network: { latencyMs: { minMs: LATENCY_MS, maxMs: LATENCY_MS } },
      store: fencing === undefined ? {} : { fencing },
      faults,
      horizonMs: Math.ceil(afterMs + SPARE_MS),
      ...given({ eventsMax: workloadOf(lock).search.limitEventsMax }),
    }),
    stated,
  )

/**
 * Runs such a plan, without checkers unless the options name some.
 *
 * @throws SimulationError with the command that repeats it, if the lock's own code fails
 */
export const runOfSearch = (runner: Runner, plan: Plan, options: DetailOptions): RunResult => {
  try {
    return runner.run(plan, 'result', { checkers: [], ...options })
  } catch (error) {
    if (error instanceof SimulationError) error.message += `\nthis run: ${planCommand(plan)}`
    throw error
  }
}
