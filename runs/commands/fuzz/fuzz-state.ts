/** The state of a running `fuzz` campaign: when it ends, and its result. */

import type { AnyAlgorithm } from '#algorithms'
import { isOperation } from '#algorithms'
import type { GuaranteeName } from '#checkers'
import { isGroup, membersOf } from '#checkers'
import { acceptedBy, hasDecidingFailure } from '../../engine/run/accepted-limits.ts'
import { isDefect, isOfAnyLease, isOutsideAssumptions } from '../../engine/endings/endings.ts'
import { FAULT_KINDS, usualKindsOf } from '../../plans/random/kinds.ts'
import type { EndingName } from '../../engine/endings/endings.ts'
import { NOT_EXAMINED } from '../../explain/examine/examined.ts'
import type { Examined, ExamineOptions } from '../../explain/examine/examined.ts'
import type { PlanSource, RunRange } from './campaign.ts'
import type { Unrepeatable } from './smallest.ts'
import { addSum, emptySum } from './sum.ts'
import type { CampaignSum, LockError } from './sum.ts'
import { given } from '../../engine/plan/defaults.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { statedFor } from '../../engine/plan/service-options.ts'
import { decides } from '../../engine/run/outcome.ts'
import { whyNoFailover } from '../../plans/scenarios/stated-servers.ts'
import { guaranteesOf } from '../../engine/workloads/index.ts'
import type { Finding } from '../../explain/answer/answer.ts'
import type { FailingRun } from '../../explain/diagnosis/failing-run.ts'
import { campaignOptionsOf, sourceOf } from './campaign-options.ts'
import { PART_RUNS, partsOf, planOfRun } from './campaign.ts'
import { failingRunsIn, firstOfEachName, smallestRunIn, withFixedRuns } from './choose-causes.ts'
import { byMildness, byReportOrder } from './fuzz-outcome.ts'
import type {
  Coverage,
  FuzzProgress,
  FuzzRequest,
  FuzzResult,
  Stopped,
  ViolatedGuarantee,
} from './fuzz-request.ts'
import { isWhole, LOST_MAX } from './schedule.ts'
import type { Part } from './schedule.ts'
import { causesOfEach } from './violation-causes.ts'
import { lockSetupWith } from '../../engine/run/resolve-plan.ts'
import { ensembleOf } from '../../plans/scenarios/scenario.ts'

/** The same error with its run counted from 1. */
const counted = (error: LockError): LockError => ({ ...error, run: error.run + 1 })

/** One counterexample for each ending. Shrinking may lead different runs to the same. */
const distinct = (found: readonly ViolatedGuarantee[]): readonly ViolatedGuarantee[] =>
  found.flatMap((one, index) => {
    const { repair, ...rest } = one
    const earlier = found.slice(0, index)
    const isTold = earlier.some(
      (other) => other.repair !== undefined && other.ending?.name === one.ending?.name,
    )
    if (repair === undefined || !isTold) return [one]
    return earlier.some(({ guarantee }) => guarantee === one.guarantee) ? [] : [rest]
  })

/** A running campaign. Its parts are added in the order of their runs, so the number of threads does not affect the result. */
export class FuzzState {
  readonly source: PlanSource
  readonly algorithm: AnyAlgorithm
  readonly request: FuzzRequest
  private readonly sum: CampaignSum = emptySum()
  private readonly beganMs: number
  private ended: Stopped | undefined
  private hasBegun = false
  /** Whether a part has ended early. The runs of a result have no gaps, so that `--runs` repeats them. */
  private hasGap = false
  /** What shrinking has made of each chosen run so far. */
  readonly findings = new Map<FailingRun, Finding | Unrepeatable | undefined>()
  /** The number of tasks that shrinking has got so far. */
  toShrink = 0
  /** Whether nobody waits for its result any more. */
  isAbandoned = false
  private examined: Examined = NOT_EXAMINED
  private readonly accepts: readonly EndingName[]

  constructor(algorithm: AnyAlgorithm, request: FuzzRequest, beganMs = performance.now()) {
    this.algorithm = algorithm
    this.beganMs = beganMs
    this.accepts = acceptedBy(algorithm, request.accept)
    // The first violation may be a limit that is accepted.
    const goesOn = request.until === 'found' && this.accepts.length > 0
    this.request = goesOn ? { ...request, until: 'defect' } : request
    this.source = sourceOf(request)
  }

  /** Whether no further part should begin. The first part always begins, however short the time limit, because a result needs runs. */
  isOver(): boolean {
    if (this.request.signal?.aborted === true) this.ended ??= 'interrupted'
    if (this.hasBegun && this.timeShare >= 1) this.ended ??= 'time'
    this.hasBegun = true
    return this.ended !== undefined
  }

  /** The request for the examination, which comes first. */
  get examining(): ExamineOptions {
    return {
      ...campaignOptionsOf(this.request),
      endsAtDefect: this.mayEndEarly,
      wantsAnyViolation: this.isShort,
      accept: this.request.accept,
    }
  }

  takeExamined(examined: Examined): void {
    this.examined = examined
    if (this.mayEndEarly && this.hasDefect([...examined.defects, ...examined.limits]))
      this.ended = 'found'
  }

  /** For an operation, a limit that is not accepted counts, too. */
  hasDefect(failures: readonly Pick<FailingRun, 'ending'>[]): boolean {
    return hasDecidingFailure(this.algorithm, failures, this.request.accept)
  }

  /** Adds the next part. Results after the run that ends the campaign are dropped. */
  take(part: CampaignSum, range: RunRange): void {
    if (this.isFinal || this.hasGap) return
    addSum(this.sum, part)
    if (this.endsWith(part)) this.ended = 'found'
    else if (this.sum.lost >= LOST_MAX) this.ended = 'mishaps'
    else if (!isWhole(part, range)) {
      this.hasGap = true
      this.ended ??= this.request.signal?.aborted === true ? 'interrupted' : 'time'
    }
  }

  get progress(): FuzzProgress {
    const { runs: of } = this.request
    const share = Math.min(1, Math.max(this.runs / of, this.timeShare))
    return { runs: this.runs, of, share, found: this.violatedGuarantees.length }
  }

  /** What the runs have shown so far. */
  get seen(): { readonly violated: readonly GuaranteeName[]; readonly hasDefect: boolean } {
    const named = [...(this.sum.endings ?? []), ...this.examined.defects]
    return {
      violated: [...this.violatedGuarantees, ...named.map(({ guarantee }) => guarantee)],
      hasDefect: this.hasDefect([...named, ...this.examined.limits]),
    }
  }

  /** Whether a violation or a defect ends the campaign. */
  get mayEndEarly(): boolean {
    return this.isShort || this.request.until === 'defect'
  }

  /** Whether the campaign ends with the first violation, which usually comes soon. */
  get isShort(): boolean {
    return this.request.until === 'found'
  }

  /** Whether the work after the runs is too little for further threads. */
  get isSmall(): boolean {
    return this.isShort || (this.mayEndEarly && this.runs <= PART_RUNS)
  }

  /** The parts for these runs. */
  *parts(from: number, to: number): Generator<Part> {
    const { guarantee: asked, until } = this.request
    const endsAtDefect = until === 'defect' && !this.accepts.some(isDefect)
    // Whether clients competed is always reported.
    const checked = asked && ([...membersOf(asked), 'contention'] as const)
    // If only the first violation is wanted, it is named after shrinking.
    const naming = this.isShort ? undefined : { asked, endsAtDefect }
    for (const range of partsOf({ from, to }, this))
      yield { ...range, ...given({ checked, naming }), source: this.source }
  }

  /** The runs that become counterexamples. If the first violation ended the campaign, only those of guarantees that decide. */
  chooseRuns(): readonly FailingRun[] {
    const { algorithm, source, sum, request } = this
    const planOf = (run: number) => planOfRun(algorithm, source, run)
    const failures = failingRunsIn(sum, planOf)
    const isCutShort = this.ended === 'found' && (this.isShort || sum.runs === 0)
    const named = isOperation(algorithm)
      ? firstOfEachName(this.examined, failures)
      : withFixedRuns(failures, isCutShort ? { ...this.examined, limits: [] } : this.examined, {
          wantsLongWork: (request.faults ?? request.guarantee) === undefined,
        })
    const others = this.violatedGuarantees.filter((name) =>
      named.every(({ guarantee }) => guarantee !== name),
    )
    const chosen = [...named, ...others.flatMap((name) => smallestRunIn(sum, name, planOf) ?? [])]
    for (const one of chosen) this.findings.set(one, undefined)
    return chosen
  }

  private get violatedGuarantees(): readonly GuaranteeName[] {
    const isAnyWanted =
      this.request.guarantee === undefined && !(this.isShort && this.ended === 'found')
    const wanted = isAnyWanted ? guaranteesOf(this.algorithm) : this.deciding
    return wanted.filter((guarantee) => this.sum.guarantees[guarantee]?.first !== undefined)
  }

  /** The result, with the findings so far. */
  result(): FuzzResult {
    const { algorithm, request, sum, runs } = this
    const found: ViolatedGuarantee[] = []
    const nondeterminism: string[] = []
    for (const [{ plan }, made] of this.findings) {
      if (made && 'unrepeatable' in made) nondeterminism.push(made.unrepeatable)
      else if (made) found.push(this.withCounts(made, plan))
    }
    const { defects, limits, unprobed = [], unfinished = [], ...examination } = this.examined
    const named = [...(sum.endings ?? []), ...defects, ...limits]
    const order = isOperation(algorithm) ? byMildness(this.accepts) : byReportOrder
    return {
      algorithm,
      guarantee: isGroup(request.guarantee) ? undefined : request.guarantee,
      ...given({ asked: request.guarantee }),
      seed: request.seed,
      service: statedFor(algorithm, request.service),
      parameters: request.parameters,
      runs,
      examination,
      accepts: this.accepts,
      found: distinct(found).toSorted(order),
      // A campaign that has ended at its first find has not looked for other causes.
      ...(this.ended !== 'found' && { causes: causesOfEach(algorithm, found, named) }),
      unprobed,
      unfinished,
      coverage: this.coverage(),
      mishaps: sum.firstErrors.map(counted),
      mishapCount: sum.errors,
      neverReleased: {
        runs: sum.neverReleased,
        first: sum.firstNeverReleased && counted(sum.firstNeverReleased),
      },
      processEnded: {
        runs: sum.processEnded,
        first: sum.firstProcessEnded && counted(sum.firstProcessEnded),
      },
      cutOff: sum.cutOff,
      nondeterminism,
      edited: [],
      // If the last run ended the campaign, it was not cut short.
      stopped: this.isFinal || runs < request.runs ? (this.ended ?? 'runs') : 'runs',
    }
  }

  private withCounts({ guarantee, ...explained }: Finding, plan: Plan): ViolatedGuarantee {
    const { algorithm, sum } = this
    const { first, counts = {} } = sum.guarantees[guarantee] ?? {}
    const name = explained.ending?.name
    return {
      guarantee,
      decides:
        !isOutsideAssumptions(name) &&
        (decides(algorithm, guarantee, this.request.guarantee) || isDefect(name)),
      firstAtRun: (first?.run ?? -1) + 1,
      runs: counts.violated ?? 0,
      anyLease: isOfAnyLease(name),
      plan,
      ...explained,
    }
  }

  private coverage(): Coverage {
    const { contended, faults, guarantees, jobs, firstUnended } = this.sum
    const { algorithm, request } = this
    const setup = lockSetupWith(algorithm, request.parameters ?? {})
    // Servers that elect their leader fail over after a crash, without a fault of that kind.
    const hasReplicas =
      whyNoFailover(statedFor(algorithm, request.service)) === undefined &&
      ensembleOf(setup) === undefined &&
      setup.groups.some(({ definition }) => definition.replicas !== undefined)
    const usual = usualKindsOf(algorithm, request.service).filter(
      (kind) => kind !== 'failover' || hasReplicas,
    )
    const { faults: asked = usual } = this.request
    return {
      runs: this.runs,
      contended,
      ...given({ jobs, firstUnended }),
      landed: Object.fromEntries(
        FAULT_KINDS.map((kind) => [kind, faults[kind] ?? { planned: 0, landed: 0 }]),
      ) as unknown as Coverage['landed'],
      neverLanded: FAULT_KINDS.filter(
        (kind) => asked.includes(kind) && (faults[kind]?.landed ?? 0) === 0,
      ),
      verdicts: Object.fromEntries(
        Object.entries(guarantees).map(([guarantee, { counts }]) => [guarantee, counts]),
      ) as Coverage['verdicts'],
    }
  }

  private get runs(): number {
    return this.sum.runs + this.sum.brokenOff
  }

  private get timeShare(): number {
    const { timeMs } = this.request
    return timeMs === undefined ? 0 : (performance.now() - this.beganMs) / timeMs
  }

  /** Whether a certain run ended it, and not the time limit or an interruption. */
  get isFinal(): boolean {
    return this.ended === 'found' || this.ended === 'mishaps'
  }

  /** Whether this part has what the campaign waits for: a defect, or the violation of a guarantee that decides. */
  endsWith({ guarantees, endings = [] }: CampaignSum): boolean {
    if (this.request.until === 'defect') return this.hasDefect(endings)
    return this.isShort && this.deciding.some((name) => guarantees[name]?.first !== undefined)
  }

  /** The guarantees that decide: the requested one, or those that decide for the lock. */
  private get deciding(): readonly GuaranteeName[] {
    const { guarantee } = this.request
    if (guarantee !== undefined) return membersOf(guarantee)
    return guaranteesOf(this.algorithm).filter((name) => decides(this.algorithm, name))
  }
}
