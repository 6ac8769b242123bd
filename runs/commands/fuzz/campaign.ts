/** A campaign: many runs of one lock, added up. Each plan is drawn from its run number, so a campaign can be run in parts. */

import type { AnyAlgorithm } from '#algorithms'
import { guaranteeNames } from '#checkers'
import type { AskedGuarantee, GuaranteeName } from '#checkers'
import { LocksimBug, seedOfRun, SimulationError } from '#sim'
import type { FactEvent } from '#sim'
import { planDrawer } from '../../plans/random/draw.ts'
import type { PlanOptions } from '../../plans/random/draw.ts'
import { currentHost } from '../../engine/plan/host.ts'
import { isTrusted } from '../../engine/plan/loaded.ts'
import type { Plan, Skip } from '../../engine/plan/plan.ts'
import { beginRun } from '../../engine/run/heartbeat.ts'
import { reportProgress } from '../../engine/runner/task-progress.ts'
import { keepsPackages, sharedStateIn } from '../../engine/runner/kept-packages.ts'
import type { RunResult } from '../../engine/run/run-plan.ts'
import type { Runner } from '../../engine/runner/runner.ts'
import type { ClassOverrides } from '../../plans/scenarios/index.ts'
import { checkersOf } from '../../engine/workloads/index.ts'
import { rerunRemark, rerunsOf } from '../../user-code/threads/rerun-check.ts'
import { addBrokenOff, addError, addRun, addSum, emptySum } from './sum.ts'
import type { CampaignSum } from './sum.ts'

/** The options that affect the runs of a campaign. */
export interface CampaignOptions extends PlanOptions {
  /** The random seed. */
  readonly seed: number
  /** Check only this guarantee. It then decides the exit code, even if the lock does not document it. */
  readonly guarantee?: AskedGuarantee
  /** How many times the usual budget the deeper systematic runs get; 1 by default. With 0, only the first level is made. */
  readonly effort?: number
}

/** Where the plans of a campaign come from. Both forms give each run number a plan, however many runs there are. */
export type PlanSource =
  /** One class of faults, by name; the number of a run is the seed of its plan. */
  | (ClassOverrides & { readonly under: string })
  /** Faults of many kinds, as `fuzz` draws them. The seed is that of the campaign. */
  | (PlanOptions & { readonly seed: number })

/** The runs from `from` up to but not including `to`, without those in `skip`. */
export interface RunRange {
  readonly from: number
  readonly to: number
  readonly skip?: readonly number[]
  /** Check only these guarantees; all if left out. */
  readonly checked?: readonly GuaranteeName[]
}

/** Runs per part: enough to be worth sending to a thread, few enough to wait for. */
export const PART_RUNS = 200

/** The first runs of a campaign are made however short its time is, because a result needs runs. */
export const RUNS_MIN = 10

/** Ends of the first parts if a campaign stops at the first violation: most then need only a few runs. */
const FIRST_ENDS = [RUNS_MIN, 50]

/** Splits runs into parts. The first parts are short if only the first violation is wanted. */
export function* partsOf(
  { from, to }: RunRange,
  { isShort = false, length = PART_RUNS } = {},
): Generator<RunRange, void, void> {
  for (let next = from; next < to;) {
    const whole = (Math.floor(next / length) + 1) * length
    const short = isShort ? FIRST_ENDS.find((end) => end > next) : undefined
    const end = Math.min(to, short ?? whole)
    yield { from: next, to: end }
    next = end
  }
}

/** Seeds of plans in a campaign are below this, so that they are short to type. */
export const PLAN_SEEDS = 2 ** 31

const seedOf = (source: PlanSource, number: number): number =>
  'under' in source ? number : seedOfRun(source.seed, number) % PLAN_SEEDS

/** The plans of some runs, or the reason why the faults cannot affect this lock. */
const plansOf = (
  algorithm: AnyAlgorithm,
  source: PlanSource,
  { from, to }: RunRange,
): readonly Plan[] | Skip => {
  const draw = planDrawer(algorithm, source)
  if ('skip' in draw) return draw
  return Array.from({ length: to - from }, (_, index) => draw(seedOf(source, from + index)))
}

/** The plan of the run of this number, counted from 0. */
export const planOfRun = (algorithm: AnyAlgorithm, source: PlanSource, number: number): Plan => {
  const plans = plansOf(algorithm, source, { from: number, to: number + 1 })
  const plan = 'skip' in plans ? undefined : plans[0]
  if (plan === undefined) throw new LocksimBug(`run ${number} of a campaign has no plan`)
  return plan
}

/** A finished run that can be repeated. */
interface Done {
  readonly number: number
  readonly plan: Plan
  readonly hash: string
}

/** Repeats some of the runs, to detect modules that keep state between runs. */
const runAgain = (runner: Runner, sum: CampaignSum, done: readonly Done[]): void => {
  const { algorithm } = runner
  for (const { number, plan, hash } of rerunsOf(done)) {
    const { seed } = plan
    const again = runner.run(plan, 'result', { checkers: [] })
    const message = rerunRemark(algorithm.name, { seed, hash }, again.hash)
    if (message === undefined) continue
    if (keepsPackages(runner)) throw sharedStateIn(algorithm)
    addError(sum, { run: number, seed, message })
  }
}

const reportViolated = (runner: Runner, { guarantees }: CampaignSum): void => {
  const bitOf = (name: GuaranteeName, bit: number) =>
    guarantees[name]?.first === undefined ? 0 : 1 << bit
  reportProgress(
    runner.progress,
    'violated',
    guaranteeNames.reduce((bits, name, bit) => bits | bitOf(name, bit), 0),
  )
}

const runPart = (
  runner: Runner,
  source: PlanSource,
  part: RunRange,
  begun: (run: number) => void,
  { ended, isOver }: { readonly ended: Ended | undefined; readonly isOver: () => boolean },
): CampaignSum => {
  const { algorithm } = runner
  const sum = emptySum()
  const plans = plansOf(algorithm, source, part)
  if ('skip' in plans) return { ...sum, skip: plans.skip }
  const { from, skip = [], checked } = part
  // Skipped runs count as errors, so a result has to include the runs before them.
  const neededUntil = Math.max(RUNS_MIN, ...skip)
  const checkers = checkersOf(algorithm).filter(
    ({ guarantee }) => checked?.includes(guarantee) ?? true,
  )
  return currentHost().guarded(() => {
    const done: Done[] = []
    for (const [index, plan] of plans.entries()) {
      const number = from + index
      if (skip.includes(number)) continue
      if (isOver() || (number >= neededUntil && runner.deadline.hasPassed())) break
      begun(number)
      reportProgress(runner.progress, 'runs', index)
      try {
        const facts: FactEvent[] = []
        const result = runner.run(plan, 'result', {
          checkers,
          ...(ended && { fact: (event: FactEvent) => facts.push(event) }),
        })
        addRun(sum, number, plan, result)
        reportViolated(runner, sum)
        ended?.(number, result, facts)
        done.push({ number, plan, hash: result.hash })
      } catch (error) {
        if (!(error instanceof SimulationError)) throw error
        addBrokenOff(sum, plan, { run: number, seed: plan.seed, message: error.message })
      }
    }
    if (!isTrusted(algorithm)) runAgain(runner, sum, done)
    return sum
  })
}

/** Receives the number, the result and the facts of each finished run. */
type Ended = (run: number, result: RunResult, facts: readonly FactEvent[]) => void

/**
 * Runs a part of a campaign in this thread. If the lock's own code fails in a run, the others continue. `begun`
 * receives the number of each run before it begins. When the time is up or `isOver` says so, the remaining runs are left out.
 */
export const runCampaign = (
  runner: Runner,
  source: PlanSource,
  runs: RunRange,
  begun: (run: number) => void = beginRun,
  ended?: Ended,
  isOver = (): boolean => false,
): CampaignSum => {
  const sum = emptySum()
  for (const part of partsOf(runs)) {
    addSum(sum, runPart(runner, source, { ...runs, ...part }, begun, { ended, isOver }))
    if (sum.skip !== undefined) break
  }
  return sum
}
