/** Functions with the names and arguments of release 7df8c2d, which called a guarantee a promise. Programs that use them keep working. */

import { algorithms } from '#algorithms'
import type { AnyAlgorithm } from '#algorithms'
import { checkers } from '#checkers'
import type { AskedGuarantee, Checker, GuaranteeName } from '#checkers'
import * as campaigns from '../commands/fuzz/fuzz-campaign.ts'
import { withAnswer } from '../explain/answer/run-answer.ts'
import type { RunToAnswer } from '../explain/answer/run-answer.ts'
import type { FuzzRequest, FuzzResult } from '../commands/fuzz/fuzz-request.ts'
import * as checks from '../commands/check/check-folder.ts'
import type { CheckRequest, CheckResult } from '../commands/check/check-folder.ts'
import type { FaultClass } from '../plans/random/classes/index.ts'
import { drawPlan } from '../plans/random/draw.ts'
import * as explore from '../commands/fuzz/campaign.ts'
import type { CampaignSum, LockError } from '../commands/fuzz/sum.ts'
import * as rechecks from '../commands/check/recheck.ts'
import type { Recheck } from '../commands/check/recheck.ts'
import * as files from '../files/counterexample-file.ts'
import * as traces from '../files/judge-trace.ts'
import type { JudgedTrace } from '../files/judge-trace.ts'
import { upToDate } from '../files/migrations.ts'
import type { Trace } from '../files/trace-file.ts'
import { ofLock } from './core-calls.ts'
import { formatRun } from './format-run.ts'
import {
  withCheckerNames,
  withClaimNames,
  withFields,
  withPromise,
} from '../engine/plan/old-names.ts'
import type { OldChecker } from '../engine/plan/old-names.ts'
import type { Plan, Skip } from '../engine/plan/plan.ts'
import { withOldFields } from '../output/json/old-fields.ts'
import * as json from '../output/json/run-json.ts'
import { asciiGlyphs, unicodeGlyphs } from '../output/text/style.ts'
import * as outcomes from '../engine/run/outcome.ts'
import type { Claims, EndedRun, Outcome } from '../engine/run/outcome.ts'
import { resolvePlan } from '../engine/run/resolve-plan.ts'
import type { RunResult } from '../engine/run/run-plan.ts'
import { setupOf } from '../engine/run/setup.ts'
import { Runner } from '../engine/runner/runner.ts'
import type { ClassOverrides } from '../plans/scenarios/index.ts'
import { COUNTEREXAMPLE_FORMAT } from '../explain/shrink/counterexample.ts'
import type { Counterexample } from '../explain/shrink/counterexample.ts'
import * as explain from '../explain/shrink/explain.ts'
import { violatedMember } from '../explain/shrink/violated-member.ts'

// Programs read the claims of built-in locks, and the names of built-in checkers.
algorithms.forEach(withClaimNames)
checkers.forEach(withCheckerNames)
// They may also use signs for pages of their own.
for (const [glyphs, flaw] of [
  [unicodeGlyphs, '×'],
  [asciiGlyphs, 'x'],
] as const) {
  withFields(glyphs, { bad: glyphs.unsafe, flaw, rule: glyphs.lane }, true)
}

/** Defines a checker; the compiler checks its shape. */
export const defineChecker: <Guarantee extends string>(
  checker: Checker<Guarantee> | OldChecker<Guarantee>,
) => Checker<Guarantee> = withCheckerNames

interface OfGuarantee {
  readonly guarantee?: string | undefined
}

/** Options in which `promise` may stand for `guarantee`. */
type OldOptions<Options extends OfGuarantee> =
  | Options
  | (Omit<Options, 'guarantee'> & { readonly promise: NonNullable<Options['guarantee']> })

const renamed = <Options extends OfGuarantee>(options: OldOptions<Options>): Options => {
  if (!('promise' in options)) return options
  const { promise: guarantee, ...rest } = options
  return { ...rest, guarantee } as unknown as Options
}

const namedFindings = (result: FuzzResult): FuzzResult => {
  for (const found of result.found) {
    withPromise(found)
    withPromise(found.counterexample)
  }
  return result
}

export const fuzz = async (
  algorithm: AnyAlgorithm,
  request: OldOptions<FuzzRequest>,
): Promise<FuzzResult> => namedFindings(await campaigns.fuzz(algorithm, renamed(request)))

export const fuzzHere = (algorithm: AnyAlgorithm, request: OldOptions<FuzzRequest>): FuzzResult =>
  namedFindings(campaigns.fuzzHere(algorithm, renamed(request)))

export const check = async (request: CheckRequest): Promise<CheckResult> => {
  const result = await checks.check(request)
  for (const { files: rechecked, differences } of result.locks) {
    for (const { counterexample } of rechecked) withPromise(counterexample)
    for (const difference of differences) {
      withPromise(difference)
      if (difference.counterexample !== undefined) withPromise(difference.counterexample)
    }
  }
  return result
}

/**
 * The counterexample for a plan: its cause, its necessary faults and its story.
 *
 * @throws InputError if the plan does not violate the guarantee
 */
export const counterexampleOf = (
  input: OldOptions<
    Omit<explain.CounterexampleInput, 'runner' | 'guarantee'> & {
      readonly algorithm: AnyAlgorithm
      readonly guarantee: AskedGuarantee
    }
  >,
): Counterexample => {
  const { guarantee: asked, ...rest } = renamed(input)
  const runner = new Runner(input.algorithm)
  const guarantee = violatedMember(runner, input.plan, asked) as GuaranteeName
  return withPromise(explain.counterexampleOf({ ...rest, guarantee, runner }))
}

/** A counterexample that such a program may have read from a file itself. */
const counterexampleNow = (counterexample: Counterexample): Counterexample =>
  upToDate('the counterexample', counterexample, COUNTEREXAMPLE_FORMAT) as Counterexample

/**
 * Repeats a counterexample, e.g. after a change of the lock, and says whether it still violates its guarantee.
 *
 * @throws InputError if its lock does not exist
 */
export const recheck = (counterexample: Counterexample, algorithm?: AnyAlgorithm): Recheck =>
  rechecks.recheck(counterexampleNow(counterexample), algorithm)

/**
 * Writes a counterexample to a folder, which is created if necessary, and returns the path. An existing file is replaced.
 *
 * @throws InputError when it cannot be written
 */
export const writeCounterexample = (
  folder: string,
  counterexample: Counterexample,
  fileName?: string,
): string => files.writeCounterexample(folder, counterexampleNow(counterexample), fileName)

/** Of a trace, such programs may pass only these parts. The rest follows from the lock. */
type OldTrace = Pick<Trace, 'plan' | 'events' | 'end'>

/** Checks a saved trace, also with other checkers. It does not run the lock. */
export const judgeTrace = <Guarantee extends string = GuaranteeName>(
  trace: Trace | OldTrace,
  judges?: readonly Checker<Guarantee>[],
): JudgedTrace<Guarantee> =>
  traces.judgeTrace(
    { ...('lock' in trace ? {} : setupOf(resolvePlan(trace.plan))), ...trace } as Trace,
    judges,
  )

/**
 * Reads a counterexample: from its own file, or from the file of its lock (`redlock.json#lost-update.pause`).
 *
 * @throws InputError naming the file and the field that is wrong
 */
export const readCounterexample = (path: string): Counterexample =>
  withPromise(files.readCounterexample(path))

/** A run as text. */
export const tell = formatRun

export const drawClassPlan = (
  algorithm: AnyAlgorithm,
  { name: under }: FaultClass,
  seed: number,
  overrides: ClassOverrides = {},
): Plan | Skip => drawPlan(algorithm, seed, { ...overrides, under })

/** A lock, and its run: the run itself, or the three parts of it that the outcome needs. */
type OutcomeInput =
  | [algorithm: Claims, run: EndedRun, asked?: string]
  | [algorithm: Claims, plan: Plan, verdicts: EndedRun['verdicts'], landed: EndedRun['landed']]

/**
 * The outcome of a run: the guarantees that it violated or did not test, and the exit code. `asked` is the guarantee that
 * the user named, if any.
 */
export const outcomeOf = (...input: OutcomeInput): Outcome => {
  if (!Array.isArray(input[2])) return outcomes.outcomeOf(...(input as [Claims, EndedRun, string?]))
  const [algorithm, plan, verdicts, landed] = input as [Claims, Plan, EndedRun['verdicts'], []]
  return outcomes.outcomeOf(algorithm, { plan, verdicts, landed })
}

/** The sums of a campaign that its table did not need. The last three are maxima. */
const sumsOf = (runs: readonly RunResult[]) => {
  const sum = (of: (run: RunResult) => number) => runs.reduce((total, run) => total + of(run), 0)
  const most = (name: string) =>
    Math.max(0, ...runs.flatMap((run) => run.verdicts.map(({ measures }) => measures[name] ?? 0)))
  return {
    grants: sum(({ tally }) => tally.grants),
    releases: sum(({ tally }) => tally.releases),
    denials: sum(({ tally }) => tally.denials),
    acquireRequests: sum(({ costs }) => costs.acquiring.requests),
    acquireRoundTrips: sum(({ costs }) => costs.acquiring.roundTrips),
    releaseRequests: sum(({ costs }) => costs.releasing.requests),
    upkeepRequests: sum(({ costs }) => costs.upkeep.requests),
    peerMessages: sum(({ costs }) => costs.peerMessages),
    wakeUps: sum(({ costs }) => costs.wakeUps),
    orphanMs: sum(({ measures }) => measures.orphanMs),
    phantomMs: sum(({ measures }) => measures.phantomMs),
    takeOverMs: most('takeOverMs'),
    unavailableMs: most('unavailableMs'),
    mostBypassed: most('mostBypassed'),
  }
}

/** A campaign of one fault class, as that release added it up. */
export interface CampaignResult extends Omit<CampaignSum, 'skip'> {
  readonly promises: CampaignSum['guarantees']
  readonly sums: ReturnType<typeof sumsOf>
  readonly firstError: LockError | undefined
}

const campaignOfSource = ofLock(explore.runCampaign)

const campaignOfClass = (
  algorithm: AnyAlgorithm,
  { name: under }: FaultClass,
  from: number,
  to: number,
  overrides: ClassOverrides = {},
): CampaignResult | Skip => {
  const ended: RunResult[] = []
  const { skip, ...sum } = campaignOfSource(
    algorithm,
    { ...overrides, under },
    { from, to },
    undefined,
    (_run, result) => ended.push(result),
  )
  if (skip !== undefined) return { skip }
  const [firstError] = sum.firstErrors
  return { ...sum, promises: sum.guarantees, sums: sumsOf(ended), firstError }
}

type OfClass = Parameters<typeof campaignOfClass>

interface RunCampaign {
  (...input: Parameters<typeof campaignOfSource>): CampaignSum
  (...input: OfClass): ReturnType<typeof campaignOfClass>
}

/** Runs a range of random plans in this thread and adds up the results: plans of one fault class, or those of `fuzz`. */
export const runCampaign: RunCampaign = (
  ...input: Parameters<typeof campaignOfSource> | OfClass
): never =>
  (typeof input[2] === 'number'
    ? campaignOfClass(...(input as OfClass))
    : campaignOfSource(...(input as Parameters<typeof campaignOfSource>))) as never

/** The value that `run --json` prints for a run. `asked` is the guarantee that the user named, if any. */
export const runJson = (run: json.RunJsonInput, asked?: string): json.RunJson =>
  withOldFields(
    json.runJson(withAnswer({ ...(run as typeof run & RunToAnswer), asked }, { effort: 'none' })),
  )

/** Names of types that have others now. */
export type { GuaranteeName as PromiseName } from '#checkers'
export type { ViolatedGuarantee as Found } from '../commands/fuzz/fuzz-request.ts'
export type { FormatOptions as TellOptions } from './format-run.ts'
export type { LockSetup as Role } from '../plans/scenarios/index.ts'
