/** `toHold`: a lock holds a guarantee in many runs with faults. */

import { isLock, isOperation, isProtocol, isRealCode } from '#algorithms'
import type { AnyAlgorithm, Due, Fencing } from '#algorithms'
import { membersOf } from '#checkers'
import { assumedOf } from '../../explain/answer/answer.ts'
import { fuzzHere } from '../../commands/fuzz/fuzz-campaign.ts'
import type { FuzzRequest, FuzzResult } from '../../commands/fuzz/fuzz-request.ts'
import { sourceOf } from '../../commands/fuzz/campaign-options.ts'
import { withBusyRuns } from '../../commands/fuzz/campaign-outcome.ts'
import type { PlanOptions } from '../../plans/random/draw.ts'
import { planOfRun } from '../../commands/fuzz/campaign.ts'
import { InputError } from '../../engine/plan/errors.ts'
import { faultKindsNamed } from '../../plans/random/kinds.ts'
import type { FaultKindName } from '../../plans/random/kinds.ts'
import type { Synonym } from '../../engine/plan/names.ts'
import { FENCING } from '../../engine/plan/plan.ts'
import { settingsIn } from '../../engine/plan/workload-settings.ts'
import { printable } from '../../output/text/style.ts'
import { oneOfWords } from '../../plans/random/request.ts'
import { parametersOf } from '../../engine/plan/resolve.ts'
import { checkStated } from '../../engine/plan/service-options.ts'
import type { StatedOptions } from '../../engine/plan/service-options.ts'
import { run } from '../../engine/runner/runner.ts'
import { brokenText, errorText, unbrokenText, untestedText } from './failure-texts.ts'
import { runCounterexample } from './shown-run.ts'
import { isAccepted, isViolation, whyFewJudged } from '../../commands/fuzz/fuzz-outcome.ts'
import { warn } from '../../engine/plan/warn.ts'
import { askableOf } from '../../engine/workloads/index.ts'

/** The runs of the lock, and their faults. All options have defaults. */
export interface HoldOptions {
  /**
   * The kinds of faults that may occur, e.g. `['pause']`; `[]` for none. By default every kind but `disk`. Clocks that start
   * wrong belong to `clock`, lost disks to `crash`. By default, peers get only the faults that they tolerate.
   */
  readonly under?: readonly (FaultKindName | Synonym)[]
  /** Number of runs; 500 by default. */
  readonly runs?: number
  /** How many times the usual budget the deeper systematic runs get; 1 by default. */
  readonly effort?: number
  /** The random seed; 0 by default. The same seed gives the same runs. */
  readonly seed?: number
  /** Parameters of the lock that differ from its defaults. */
  readonly parameters?: Readonly<Record<string, number | boolean | string>>
  /**
   * What the store checks: `off`, `writes`, `all` or `compare`. `writes` and `all` need a lock that gives tokens. By default
   * the lock decides.
   */
  readonly fencing?: Fencing
  /** What your servers are like, e.g. `{ persistence: 'always' }`. Random plans have no faults that this rules out. */
  readonly service?: StatedOptions
  /** When work is due, e.g. `{ everyMs: 60_000 }`. By default only schedulers have due times. */
  readonly due?: Due
}

/** The result of a matcher, in the form that vitest expects. */
export interface MatcherResult {
  readonly pass: boolean
  readonly message: () => string
}

const RUNS = 500

const whole = (name: string, value: number, minimum: number): number => {
  if (Number.isSafeInteger(value) && value >= minimum) return value
  throw new InputError(`${name}: found ${String(value)}, expected an integer, ${minimum} or more`)
}

const KNOWN = [
  'under',
  'runs',
  'seed',
  'parameters',
  'fencing',
  'service',
  'due',
  'effort',
] as const

/** The options of a matcher as a request. */
export const requestOf = (
  matcher: string,
  algorithm: AnyAlgorithm,
  options: HoldOptions,
): Pick<FuzzRequest, 'runs' | 'seed' | 'effort' | keyof PlanOptions> => {
  for (const name of Object.keys(options)) oneOfWords(matcher, name, KNOWN)
  const { under, runs = RUNS, seed = 0, parameters = {}, fencing, service } = options
  parametersOf(algorithm, parameters)
  checkStated('service', [algorithm], service)
  const faults = under === undefined ? undefined : faultKindsNamed(under)
  return {
    runs: whole('runs', runs, 1),
    seed: whole('seed', seed, 0),
    parameters,
    ...(faults === undefined ? {} : { faults }),
    ...(fencing === undefined ? {} : { fencing: oneOfWords('fencing', fencing, FENCING) }),
    ...(service === undefined ? {} : { service }),
    ...(options.effort === undefined ? {} : { effort: whole('effort', options.effort, 0) }),
    ...settingsIn(options),
  }
}

const kindOf = (received: unknown): string =>
  received === null
    ? 'null'
    : Array.isArray(received)
      ? 'a list'
      : typeof received === 'object'
        ? 'another object'
        : `a ${typeof received}`

const isObject = (received: unknown): received is object =>
  typeof received === 'object' && received !== null

/**
 * The lock that a matcher was given.
 *
 * @throws InputError if it is something else
 */
export const lockIn = (matcher: string, received: unknown): AnyAlgorithm => {
  if (isObject(received)) {
    const algorithm = received as AnyAlgorithm
    if (isRealCode(algorithm) || isLock(algorithm) || isProtocol(algorithm)) return algorithm
    if ('job' in received) {
      throw new InputError(
        `${matcher} cannot simulate a module that you have imported; load it with \`await loadAlgorithms(['./my-job.sim.ts'])\``,
      )
    }
    if ('verdicts' in received) {
      throw new InputError(`${matcher} expects a lock; for the result of a run, use toHaveHeld`)
    }
  }
  throw new InputError(
    `${matcher} expects a lock: found ${kindOf(received)}, expected the result of defineAlgorithm({ … })`,
  )
}

/** A matcher that passes prints no message, so a guess, a weak invariant and each caveat need a warning. */
export const warnAbout = (lock: AnyAlgorithm, texts: readonly (string | undefined)[]): void => {
  for (const text of [...(assumedOf(lock).conditions ?? []), ...texts])
    if (text !== undefined) warn(`${lock.name}: ${text}`)
}

/** Whether at least one of the requested kinds of faults took effect. */
const tookEffect = ({ coverage }: FuzzResult, { faults = [] }: FuzzRequest): boolean =>
  faults.length === 0 || coverage.neverLanded.length < faults.length

/**
 * Runs a lock many times, and checks the guarantee.
 *
 * @throws InputError for a guarantee, a fault or an option that does not exist
 * @throws Error if there is no result: no run tested the guarantee, the lock's own code failed, or the same plan gave
 * different runs
 */
export const toHold = (
  received: unknown,
  guarantee: string,
  options: HoldOptions = {},
): MatcherResult => {
  const algorithm = lockIn('toHold', received)
  const asked = oneOfWords('toHold', guarantee, askableOf(algorithm))
  const request = { ...requestOf('toHold', algorithm, options), guarantee: asked }
  const failsByLimits = isOperation(algorithm)
  // If limits count, the first failure that is not accepted is the answer.
  const result = fuzzHere(algorithm, failsByLimits ? { ...request, until: 'defect' } : request)
  const { found, mishaps, nondeterminism, coverage } = result
  const [error] = mishaps
  if (error !== undefined) {
    const plan = planOfRun(algorithm, sourceOf(request), error.run - 1)
    throw new Error(errorText(algorithm, plan, error))
  }
  const [unrepeatable] = nondeterminism
  if (unrepeatable !== undefined)
    throw new Error(unrepeatable.split('\n').map(printable).join('\n'))
  const violated = found
    // What peers assume away counts only if the test asks for such faults.
    .filter((one) => options.under !== undefined || isViolation(one))
    .find((one) => !failsByLimits || !isAccepted(result, one))
  if (violated !== undefined) {
    const message = () =>
      brokenText(request, result, violated, runCounterexample(algorithm, violated))
    return { pass: false, message }
  }
  const { examination, runs } = result
  const { sweep, caveats = [] } = examination
  const whyIncomplete =
    examination.whyIncomplete ??
    (failsByLimits
      ? whyFewJudged(examination, coverage.verdicts.invariant, runs, coverage)[0]
      : undefined)
  if (whyIncomplete !== undefined) throw new Error(printable(`${algorithm.name}: ${whyIncomplete}`))
  const untested = membersOf(asked).find(
    (one) =>
      (withBusyRuns(one, coverage.verdicts[one], examination).held ?? 0) === 0 ||
      !tookEffect(result, request),
  )
  if (untested !== undefined) {
    const first = run(planOfRun(algorithm, sourceOf(request), 0), { algorithm })
    throw new Error(untestedText(untested, request, result, first))
  }
  warnAbout(algorithm, [asked === 'invariant' ? sweep?.weakness : undefined, ...caveats])
  return { pass: true, message: () => unbrokenText(asked, request, result) }
}
