/** Makes all systematic runs: it checks each, collects the failures, and keeps the search within its budget. */

import type { AnyAlgorithm } from '#algorithms'
import { isOperation, isRealCode } from '#algorithms'
import { isLiveness } from '#checkers'
import { SimulationError } from '#sim'
import type { AnyFaultPlan } from '#sim'
import { isDefect, isMiss } from '../../engine/endings/endings.ts'
import type { Ending, EndingName } from '../../engine/endings/endings.ts'
import { RACE_MS } from '../../engine/endings/hindrances.ts'
import { given, isSame } from '../../engine/plan/defaults.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { isScripted } from '../../engine/plan/work.ts'
import type { TracedRun } from '../../engine/requests/traced-requests.ts'
import { hasDecidingFailure } from '../../engine/run/accepted-limits.ts'
import { reportProgress } from '../../engine/runner/task-progress.ts'
import type { RunResult, RunWithFacts } from '../../engine/run/run-plan.ts'
import type { DetailOptions } from '../../engine/runner/details.ts'
import type { Runner } from '../../engine/runner/runner.ts'
import { shortcuts } from '../../engine/runner/shortcuts.ts'
import type { QuietRuns } from '../../engine/runner/shortcuts.ts'
import { Frontier } from '../../plans/systematic/search/frontier.ts'
import type {
  FixedRun,
  JudgedDetail,
  RunExaminer,
} from '../../plans/systematic/search/fixed-run.ts'
import { usualKindsOf } from '../../plans/random/kinds.ts'
import { announceFailure } from '../diagnosis/announce.ts'
import { diagnose, explainerOf } from '../diagnosis/diagnose.ts'
import { hasFailure, withoutShadowed } from '../diagnosis/failing-run.ts'
import type { FailingRun } from '../diagnosis/failing-run.ts'
import { answeringCheckers, failuresIn } from '../diagnosis/hold-failures.ts'
import { endingOf } from '../diagnosis/how-it-ended.ts'
import { isCovered } from '../diagnosis/defect-keys.ts'
import { aspectsIn } from './aspects.ts'
import { ENDED_EARLY, keysOf, mayComeBefore, simplestFirst } from './examined.ts'
import type { Examined, ExamineOptions } from './examined.ts'
import { slowHandOvers } from './hand-over.ts'
import { isCompared, SituationLog } from './situations.ts'

/** Deeper runs at an effort of 1. Real code is slower, and the first level of an operation already has pairs of pauses. */
export const DEEPER_RUNS = { model: 120, realCode: 50, operation: 12 } as const

/** A longer run counts as several. */
const EVENTS_PER_RUN = 600
/** A rank that has begun is completed, so that a record can say what it covers, unless that takes so many budgets. */
const BUDGETS_MAX = 2
/** The same for the ranks that a record or another version has covered. */
const BUDGETS_TO_COMPARE = 6
/** Higher than the rank of any run. */
const RANK_MAX = 99
/** Deeper runs that only look like one defect are diagnosed so many times. */
const LOOKALIKES_MAX = 12

/** Generated SQL may have another text in each run. */
const CAVEATS_MAX = 8

/** The aspects of a run that tests may leave out. */
const QUIET = { data: 'held', belief: 'held' } as const

/** Any network has such delays, so they are no fault that a command could rule out. */
const isJitter = (fault: AnyFaultPlan): boolean =>
  fault.kind === 'message' && fault.action === 'delay' && (fault.byMs ?? 0) <= RACE_MS

export class Examiner implements RunExaminer {
  readonly frontier = new Frontier()
  readonly kinds = new Map<string, boolean>()
  readonly failures: FailingRun[] = []
  /** The first error with which the code under test ended a process. */
  endsProcess: string | null = null
  /** Only if two versions are compared. */
  readonly situations: SituationLog | undefined
  /** Only in tests. */
  readonly quietRuns: QuietRuns | undefined
  private readonly counts = { runs: 0, cutOff: 0, depth: 0, spent: 0 }
  private readonly missed = { unprobed: new Set<EndingName>(), unfinished: new Set<EndingName>() }
  private readonly verdicts: Record<string, Record<'held' | 'violated', number>> = {}
  private readonly tookEffect: Record<string, number> = {}
  private readonly lookalikes = new Map<string, number>()
  private readonly caveats = new Map<string, string>()
  private whyIncomplete: string | undefined
  private readonly runner: Runner
  private readonly algorithm: AnyAlgorithm
  private readonly options: ExamineOptions

  constructor(runner: Runner, options: ExamineOptions) {
    const { algorithm } = runner
    this.runner = runner
    this.algorithm = algorithm
    this.options = options
    this.whyIncomplete = algorithm.realCode?.observed.whyOutlastsRuns
    this.situations = options.isCompared === true ? new SituationLog() : undefined
    this.quietRuns = shortcuts()?.quietRunsOf(algorithm, options.guarantee)
  }

  get goesDeeper(): boolean {
    const { effort, wantsAnyViolation = false } = this.options
    const isAnswered =
      wantsAnyViolation && this.failures.some(({ ending }) => ending !== 'long-work')
    return (
      effort !== 0 && !isAnswered && this.algorithm.realCode?.observed.whyOutlastsRuns === undefined
    )
  }

  /** Whether it has found what the command waits for. */
  get isOver(): boolean {
    const { endsAtDefect = false, accept } = this.options
    return endsAtDefect && hasDecidingFailure(this.algorithm, this.failures, accept)
  }

  /** Whether it is over but for the first-level runs that may show a worse defect. Operations have their own order. */
  private get seeksWorst(): boolean {
    return this.isOver && !isOperation(this.algorithm)
  }

  private isNeedless(run: FixedRun): boolean {
    if (!this.seeksWorst) return this.isOver
    const [worst] = simplestFirst(this.failures.filter(({ ending }) => isDefect(ending)))
    return worst === undefined || !mayComeBefore(run, worst)
  }

  allows({ faults, clocks, services }: Plan): boolean {
    const { faults: asked, guarantee, service } = this.options
    const kinds = asked ?? [
      ...usualKindsOf(this.algorithm, service),
      'refuse',
      'disk',
      'stall',
      'lag',
    ]
    return (
      faults.every((fault) => kinds.includes(fault.kind) || isJitter(fault)) &&
      (Object.keys(clocks).length === 0 || kinds.includes('clock')) &&
      (services['sql']?.['pooler'] === undefined || (asked ?? guarantee) === undefined)
    )
  }

  play<Wanted extends JudgedDetail>(run: FixedRun, detail: Wanted, options?: DetailOptions) {
    const { seeks, rank = 0 } = run
    const log = isCompared(run) ? this.situations : undefined
    const isKnown = seeks !== undefined && this.isShown(seeks, this.rivalsOf(run.plan))
    if (this.isNeedless(run) || (isKnown && log === undefined)) return undefined
    if (this.runner.deadline.hasPassed()) {
      if (rank === 0) this.whyIncomplete ??= ENDED_EARLY
      if (rank === 0 && seeks !== undefined) this.missed.unfinished.add(seeks)
      return undefined
    }
    if (run.isLeaf === true && this.quietRuns?.skips(run.plan) === true) {
      this.count(run)
      log?.add(run, QUIET)
      return undefined
    }
    const played = this.attempt(() => {
      const done = this.runner.run(run.plan, detail, { ...this.runOptions(run.plan), ...options })
      log?.add(run, aspectsIn(done))
      // What a search finds must not depend on whether it is compared.
      if (isKnown) this.count(run)
      return { ...done, showsDefect: !isKnown && this.take(done, run) }
    })
    if (played === undefined && seeks !== undefined) this.missed.unprobed.add(seeks)
    return played
  }

  /** A run that measures is also made if its faults are ruled out, but is not judged then. */
  measure(plan: Plan): TracedRun {
    const traced = this.runner.run(plan, 'requests', this.runOptions(plan))
    if (this.allows(plan)) this.take(traced, { plan })
    return traced
  }

  /** Undefined if the code under test fails. */
  attempt<Result>(work: () => Result): Result | undefined {
    try {
      return work()
    } catch (error) {
      if (!(error instanceof SimulationError)) throw error
      this.whyIncomplete ??= `its own code failed in a systematic run: ${error.message}`
      return undefined
    }
  }

  /** Makes the first level, and deeper runs within the budget. */
  search(usualRuns: number): Examined {
    const { frontier, counts, failures, missed } = this
    const { effort = 1, throughRank = 0 } = this.options
    let begun = 0
    const fits = (rank: number): boolean => {
      const budgets = rank <= throughRank ? BUDGETS_TO_COMPARE : rank === begun ? BUDGETS_MAX : 1
      if (this.isOver) return rank === 0 && this.seeksWorst
      return (
        rank === 0 ||
        (this.goesDeeper &&
          counts.spent < budgets * effort * usualRuns &&
          !this.runner.deadline.hasPassed())
      )
    }
    let rank = frontier.nextRank
    for (; rank !== undefined && fits(rank); rank = frontier.nextRank) {
      begun = rank
      frontier.playNext()
    }
    const open = (limits: ReadonlySet<EndingName>) =>
      [...limits].filter((one) => !this.isShown(one))
    const kept = withoutShadowed(failures)
    const defects = kept.filter(({ ending }) => isDefect(ending))
    return {
      runs: counts.runs,
      cutOff: counts.cutOff,
      verdicts: this.verdicts,
      tookEffect: this.tookEffect,
      defects: this.seeksWorst ? simplestFirst(defects).slice(0, 1) : defects,
      limits: kept.filter(({ ending }) => !isDefect(ending)),
      unprobed: open(missed.unprobed),
      unfinished: open(missed.unfinished),
      search: {
        effort,
        depth: counts.depth,
        requestKinds: this.kinds.size,
        onlyAfterFault: [...this.kinds.values()].filter((isUsual) => !isUsual).length,
        completeRank: this.goesDeeper ? Math.max(0, (rank ?? RANK_MAX + 1) - 1) : 0,
        leftOut: frontier.size,
      },
      ...(this.caveats.size > 0 && { caveats: [...new Set(this.caveats.values())] }),
      ...given({ whyIncomplete: this.whyIncomplete }),
    }
  }

  /** Whether a run has shown this limit. A wait that is too long does not yet show what it does to the data. */
  private isShown(limit: EndingName, failures: readonly FailingRun[] = this.failures): boolean {
    const isOfWait = limit === 'stuck' || limit === 'cancelled'
    return failures.some(
      ({ ending, guarantee }) => ending === limit && (isOfWait || !isLiveness(guarantee)),
    )
  }

  private runOptions(plan: Plan) {
    const { algorithm, options } = this
    // The search of an operation counts the verdicts of its invariant.
    const asked = isOperation(algorithm) ? undefined : options.guarantee
    return { checkers: answeringCheckers(algorithm, asked, plan), lines: 'none' } as const
  }

  private count({ rank = 0, depth = 0 }: FixedRun, events = 0): void {
    const { counts } = this
    if (rank > 0) counts.spent += Math.max(1, events / EVENTS_PER_RUN)
    reportProgress(this.runner.progress, 'runs', ++counts.runs)
    counts.depth = Math.max(counts.depth, depth)
  }

  /** Keeps what a run shows besides failures. Returns whether a search without this run would have had another result. */
  private observe(result: RunResult, run: FixedRun): boolean {
    const { why, remarks, events } = result
    const { rank = 0 } = run
    const before = { endsProcess: this.endsProcess, caveats: this.caveats.size }
    // The profile must not depend on the budget.
    if (rank === 0)
      this.endsProcess ??= remarks.find(({ kind }) => kind === 'process-ended')?.reason ?? null
    this.count(run, events)
    this.keepCaveats(result)
    if (why === 'event-budget') this.counts.cutOff++
    return (
      why === 'event-budget' ||
      (rank > 0 && events > EVENTS_PER_RUN) ||
      this.endsProcess !== before.endsProcess ||
      this.caveats.size > before.caveats
    )
  }

  /** Returns whether the run shows a defect. */
  private take(done: RunWithFacts, run: FixedRun): boolean {
    const { rank = 0, only, isLeaf = false } = run
    const hasNews = this.observe(done.result, run)
    const failures = failuresIn(this.runner, done.result, done.facts, this.options.guarantee)
    const isStuck = failures.some(({ guarantee }) => isLiveness(guarantee))
    const all = [
      ...failures.map((failure) => ({ failure, done })),
      ...(isStuck ? [] : slowHandOvers(this.runner, done, run, this.runOptions(run.plan))),
    ]
    const isViolated = done.result.verdicts.some(({ verdict }) => verdict === 'violated')
    const isUsual = (): boolean => !isCompared(run) || isSame(given(aspectsIn(done)), QUIET)
    if (isLeaf)
      this.quietRuns?.note(run.plan, !hasNews && !isViolated && all.length === 0 && isUsual())
    const sought = all.filter(
      ({ failure }) =>
        only === undefined ||
        (isLiveness(failure.guarantee) || isMiss(failure.ending)) === (only === 'liveness'),
    )
    this.addCoverage(
      done.result,
      only,
      sought.map(({ failure }) => failure.guarantee),
    )
    return sought
      .map((one) => this.confirm({ ...one.failure, ...(rank > 0 && { rank }) }, one.done, run))
      .includes(true)
  }

  /** A run that looks for `only` one kind of harm may provoke the other, and its bound on waits may be shorter than the usual one. */
  private addCoverage(
    { plan, landed, verdicts }: RunResult,
    only: FixedRun['only'],
    failed: readonly string[],
  ): void {
    const kinds = [
      ...landed.flatMap((index) => plan.faults[index]?.kind ?? []),
      ...(Object.keys(plan.clocks).length > 0 ? ['clock'] : []),
    ]
    for (const kind of kinds) this.tookEffect[kind] = (this.tookEffect[kind] ?? 0) + 1
    for (const { guarantee, verdict } of verdicts) {
      const counts = (this.verdicts[guarantee] ??= { held: 0, violated: 0 })
      if (failed.includes(guarantee)) counts.violated++
      else if (verdict === 'held') counts.held++
      else if (verdict === 'violated' && only !== 'liveness' && !isLiveness(guarantee))
        counts.violated++
    }
  }

  /** Repeats a run with a new caveat, because only a full trace has its line. */
  private keepCaveats({ plan, caveats = [] }: RunResult): void {
    const known = this.caveats
    if (known.size >= CAVEATS_MAX || caveats.every(({ key }) => known.has(key))) return
    const traced = this.runner.run(plan, 'trace', { checkers: [] }).result
    for (const { key, text } of traced.caveats ?? caveats) if (!known.has(key)) known.set(key, text)
  }

  private named({ guarantee, rank }: FailingRun, ending: Ending, plan: Plan): FailingRun {
    const key = explainerOf(this.algorithm).keyOf(guarantee, ending, plan, rank)
    return {
      guarantee,
      ending: ending.name,
      plan,
      ...given({ rank }),
      ...(isDefect(ending.name) && { key }),
    }
  }

  /** The failures that make a plan needless. A timeline tells a limit better than a generated run, but real code is slow to shrink. */
  private rivalsOf(plan: Plan): readonly FailingRun[] {
    const isPreferred = !isScripted(plan) && !isRealCode(this.algorithm)
    return isPreferred ? this.failures.filter((one) => !isScripted(one.plan)) : this.failures
  }

  private isKnown(one: FailingRun): boolean {
    const { failures } = this
    if (one.key !== undefined) return isCovered(one.key, keysOf({ defects: failures }))
    return hasFailure(this.rivalsOf(one.plan), one)
  }

  /** Keeps a new failure under the name that it has after its plan is reduced. Returns whether it is a defect. */
  private confirm(failure: FailingRun, { result, facts }: RunWithFacts, run: FixedRun): boolean {
    const { guarantee, plan, rank, isDefectOnly = false } = failure
    const seen = endingOf(this.runner, result, facts, guarantee)
    if (this.isNeedless(run) || seen === undefined) return false
    if (this.isKnown(this.named(failure, seen, plan))) return isDefect(seen.name)
    if (rank !== undefined) {
      const look = `${guarantee} ${seen.way} ${plan.faults.map(({ kind }) => kind).join()}`
      const tries = this.lookalikes.get(look) ?? 0
      if (tries === LOOKALIKES_MAX) return false
      this.lookalikes.set(look, tries + 1)
    }
    const target = { runner: this.runner, guarantee }
    const found = diagnose(target, plan)
    if (found === undefined || (isDefectOnly && !isDefect(found.ending.name))) return false
    const named = this.named(failure, found.ending, found.plan)
    if (!this.isKnown(named)) {
      announceFailure(target, found)
      this.failures.push({ ...named, diagnosis: found })
    }
    return isDefect(named.ending)
  }
}
