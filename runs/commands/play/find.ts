/** Searches for a counterexample in this thread: runs random plans until one violates a guarantee that decides, and shrinks it. */

import type { AnyAlgorithm } from '#algorithms'
import { parsePlan } from '../../engine/plan/plan.ts'
import type { PlanInput } from '../../engine/plan/plan.ts'
import { algorithmNamed } from '../../engine/plan/resolve.ts'
import { decides, NEEDED_BY_ALL } from '../../engine/run/outcome.ts'
import { Runner } from '../../engine/runner/runner.ts'
import { overridesIn } from '../../plans/scenarios/index.ts'
import { guaranteesOf } from '../../engine/workloads/index.ts'
import type { FailingRun } from '../../explain/diagnosis/failing-run.ts'
import { planOfRun, runCampaign } from '../fuzz/campaign.ts'
import type { PlanSource } from '../fuzz/campaign.ts'
import { shrinkViolation } from '../fuzz/smallest.ts'
import type { CampaignSum } from '../fuzz/sum.ts'

/** How far a search is. */
export interface FindProgress {
  /** Runs so far. */
  readonly runs: number
  readonly of: number
  /** Plans that were tried to make the counterexample smaller; missing while there is none. */
  readonly tries?: number
}

/** The result of a search. */
export interface Found {
  /** Runs that were tried, counted from the first one of the campaign. */
  readonly runs: number
  /** The smallest plan that was found, with the guarantee that it violates and the cause in a sentence. */
  readonly counterexample?: {
    readonly guarantee: string
    readonly sentence: string
    readonly plan: PlanInput
  }
  /** The first error of the lock's own code, if there was one. */
  readonly error?: string
}

/** What to search. */
export interface FindRequest {
  /** Its lock, parameters, stated options, fencing, due times and seed are used. */
  readonly plan: unknown
  /** Continues an earlier search after so many runs. */
  readonly from?: number
}

/** Runs of one search. */
const FIND_RUNS = 2_000
/** Runs between two reports. */
const STEP_RUNS = 20
/** Tries between two reports. */
const STEP_TRIES = 20

const worstIn = (algorithm: AnyAlgorithm, { guarantees }: CampaignSum) => {
  const violated = guaranteesOf(algorithm).filter(
    (name) => decides(algorithm, name) && guarantees[name]?.smallest !== undefined,
  )
  const guarantee = NEEDED_BY_ALL.find((name) => violated.includes(name)) ?? violated[0]
  const run = guarantee && guarantees[guarantee]?.smallest?.run
  return guarantee === undefined || run === undefined ? undefined : { guarantee, run }
}

const smallestPlan = (
  algorithm: AnyAlgorithm,
  source: PlanSource,
  failure: FailingRun,
  tried: (tries: number) => void,
): Pick<Found, 'counterexample' | 'error'> => {
  let tries = 0
  const smallest = shrinkViolation(new Runner(algorithm), failure, { source }, () => {
    if (tries++ % STEP_TRIES === 0) tried(tries)
  })
  if ('unrepeatable' in smallest) return { error: smallest.unrepeatable }
  const { guarantee, sentence, plan } = smallest.counterexample
  return { counterexample: { guarantee, sentence, plan } }
}

/**
 * Searches. `report` is called many times per second.
 *
 * @throws InputError for a plan that is not valid
 */
export const findCounterexample = (
  { plan: given, from = 0 }: FindRequest,
  report: (progress: FindProgress) => void,
): Found => {
  const { algorithm: name, seed, parameters, store, statedOptions, workload } = parsePlan(given)
  const algorithm = algorithmNamed(name)
  const source: PlanSource = {
    seed,
    ...(Object.keys(parameters).length === 0 ? {} : { parameters }),
    ...overridesIn({ ...workload, ...store, service: statedOptions }),
  }
  const of = from + FIND_RUNS
  let error: string | undefined
  for (let runs = from; runs < of; runs += STEP_RUNS) {
    report({ runs, of })
    const sum = runCampaign(new Runner(algorithm), source, { from: runs, to: runs + STEP_RUNS })
    error ??= sum.firstErrors[0]?.message
    const worst = worstIn(algorithm, sum)
    if (worst === undefined) continue
    const failure = { ...worst, plan: planOfRun(algorithm, source, worst.run) }
    const tried = worst.run + 1
    return {
      runs: tried,
      ...smallestPlan(algorithm, source, failure, (tries) => report({ runs: tried, of, tries })),
    }
  }
  return { runs: of, ...(error === undefined ? {} : { error }) }
}
