/** The examination: a fixed list of runs, from no fault to each request with each single trouble. */

import { isOperation } from '#algorithms'
import type { AnyAlgorithm } from '#algorithms'
import { isLiveness } from '#checkers'
import type { GuaranteeName } from '#checkers'
import { SimulationError } from '#sim'
import type { AnyFaultPlan } from '#sim'
import { diagnose } from '../diagnosis/diagnose.ts'
import { answeringCheckers, failuresIn } from '../diagnosis/hold-failures.ts'
import { endingOf } from '../diagnosis/how-it-ended.ts'
import { measureNature } from '../../plans/fixed/lock-nature.ts'
import type { PlanOptions } from '../../plans/random/draw.ts'
import { usualKindsOf } from '../../plans/random/kinds.ts'
import { isDefect } from '../../engine/endings/endings.ts'
import type { Ending } from '../../engine/endings/endings.ts'
import { RACE_MS } from '../../engine/endings/hindrances.ts'
import { given } from '../../engine/plan/defaults.ts'
import { currentHost } from '../../engine/plan/host.ts'
import type { LockSetup } from '../../engine/plan/lock-setup.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { traceRequests } from '../../engine/requests/traced-requests.ts'
import type { TracedRun } from '../../engine/requests/traced-requests.ts'
import { judgeAgain, runOrRecall, withRecall } from '../../engine/run/recall.ts'
import type { RunWithFacts } from '../../engine/run/recall.ts'
import { leaseOf, lockSetupWith } from '../../engine/run/resolve-plan.ts'
import { isTimeUp } from '../../engine/run/time-up.ts'
import { workloadOf } from '../../engine/workloads/index.ts'
import { votersIn } from '../../plans/fixed/call-requests.ts'
import { defectKeyOf, isCovered } from './defect-keys.ts'
import { ENDED_EARLY, keysOf, NOT_EXAMINED } from './examined.ts'
import type { Examined } from './examined.ts'
import {
  calmScenes,
  commitScenes,
  faultScenes,
  outageScene,
} from '../../plans/fixed/fixed-scenes.ts'
import { measureProfile } from '../../plans/fixed/measure-profile.ts'
import type { Measured, TraceScene } from '../../plans/fixed/measure-profile.ts'
import { permitScenes } from '../../plans/fixed/permit-scenes.ts'
import { planScene } from '../../plans/fixed/scene.ts'
import type { Scene } from '../../plans/fixed/scene.ts'
import { sweepScenes } from '../../plans/fixed/sweep.ts'
import { failureScenes, traceCrowds } from '../../plans/fixed/work-scenes.ts'
import { refusalScenes } from '../../plans/fixed/refusals.ts'
import { holdRecordsAt } from '../../engine/endings/hold-records.ts'
import type { HoldRecord } from '../../engine/endings/hold-records.ts'
import { STORE } from '../../engine/plan/lock-setup.ts'
import { announceFailure } from '../diagnosis/announce.ts'
import { hasFailure } from '../diagnosis/failing-run.ts'
import type { FailingRun } from '../diagnosis/failing-run.ts'
import { examineOperation } from './examine-operation.ts'

/** The request for an examination. It does not depend on a seed. */
export interface ExamineOptions extends PlanOptions {
  /** The only guarantee to check. */
  readonly guarantee?: GuaranteeName | undefined
  /** Whether the first defect ends it. The profile is still measured. */
  readonly endsAtDefect?: boolean
  /** For an operation: failures that do not end it, besides those that its module accepts. Any other counts as a defect. */
  readonly accept?: readonly string[] | undefined
  /** For an operation: whether to look for stuck jobs even if the data go wrong, so that two versions can be compared. */
  readonly isCompared?: boolean
}

/** A free lock must be handed over within this share of a lease, if nothing disturbs that. */
const HAND_OVER_LEASES = 0.5

const isRace = (fault: AnyFaultPlan): boolean =>
  (fault.kind === 'pause' && fault.forMs <= RACE_MS) ||
  (fault.kind === 'message' && (fault.byMs ?? Infinity) <= RACE_MS)

/** Whether the only fault is an error for a request of the work. That is no trouble for the lock. */
const isErrorOfWork = ({ result, facts }: RunWithFacts): boolean => {
  const [fault, ...more] = result.plan.faults
  if (fault?.kind !== 'refuse' || fault.forMs !== undefined || more.length > 0) return false
  const { atMs = 0 } = facts.find(({ kind }) => kind === 'fault-began') ?? {}
  const hasEndedWork = ({ hasFailed, enteredMs = 0, releasingMs = 0 }: HoldRecord): boolean =>
    hasFailed === true && enteredMs <= atMs && atMs <= releasingMs
  return fault.node === STORE || [...holdRecordsAt(facts, Infinity).values()].some(hasEndedWork)
}

/** Runs scenes, and collects what they show. */
class Examiner {
  readonly defects: FailingRun[] = []
  readonly limits: FailingRun[] = []
  runs = 0
  cutOff = 0
  endsProcess: string | null = null
  private readonly lock: AnyAlgorithm
  private readonly options: ExamineOptions

  constructor(lock: AnyAlgorithm, options: ExamineOptions) {
    this.lock = lock
    this.options = options
  }

  get isOver(): boolean {
    return this.options.endsAtDefect === true && this.defects.length > 0
  }

  /** A scene that measures is also run if its faults are ruled out, but is not judged then. */
  trace(scene: Scene): TracedRun {
    const plan = planScene(this.lock, scene, this.options)
    const traced = traceRequests(plan, { ...this.runOptions(plan), lines: 'none' })
    if (this.isAllowed(plan)) this.take(traced)
    return traced
  }

  play(scene: Scene): void {
    const plan = planScene(this.lock, scene, this.options)
    if (this.isAllowed(plan)) this.take(runOrRecall(plan, this.runOptions(plan)))
  }

  private runOptions(plan: Plan) {
    return {
      algorithm: this.lock,
      checkers: answeringCheckers(this.lock, this.options.guarantee, plan),
    }
  }

  private isAllowed({ faults, clocks }: Plan): boolean {
    const { faults: kinds = [...usualKindsOf(this.lock), 'refuse', 'disk'] } = this.options
    const hasClocks = Object.keys(clocks).length > 0
    return (
      faults.every(({ kind }) => kinds.includes(kind)) && (!hasClocks || kinds.includes('clock'))
    )
  }

  private take(done: RunWithFacts): void {
    const { plan, why, remarks } = done.result
    this.endsProcess ??= remarks.find(({ kind }) => kind === 'process-ended')?.reason ?? null
    this.runs++
    if (why === 'event-budget') this.cutOff++
    const failures = failuresIn(done.result, done.facts, this.options.guarantee)
    for (const failure of failures) {
      if (isDefect(failure.ending)) this.confirm(failure, done)
      else if (!hasFailure(this.limits, failure)) this.limits.push(failure)
    }
    const isUndisturbed =
      (plan.faults.every(isRace) || isErrorOfWork(done)) && Object.keys(plan.clocks).length === 0
    if (!isUndisturbed || failures.some(({ guarantee }) => isLiveness(guarantee))) return
    const progressWithinMs = HAND_OVER_LEASES * leaseOf(this.lock, plan.parameters)
    const strict = judgeAgain(done, { ...plan, progressWithinMs }, this.runOptions(plan))
    for (const failure of failuresIn(strict.result, strict.facts, 'deadlock-freedom'))
      if (isDefect(failure.ending)) this.confirm(failure, strict)
  }

  private isKnown(ending: Ending, plan: Plan): boolean {
    return isCovered(defectKeyOf(ending, plan), keysOf(this))
  }

  private confirm({ guarantee, plan }: FailingRun, { result, facts }: RunWithFacts): void {
    const seen = endingOf(result, facts, guarantee)
    if (this.isOver || seen === undefined || this.isKnown(seen, plan)) return
    const found = diagnose({ algorithm: this.lock, guarantee }, plan)
    if (
      found === undefined ||
      !isDefect(found.ending.name) ||
      this.isKnown(found.ending, found.plan)
    )
      return
    announceFailure({ algorithm: this.lock, guarantee }, found)
    const key = defectKeyOf(found.ending, found.plan)
    this.defects.push({ guarantee, ending: found.ending.name, plan: found.plan, key })
  }
}

function* scenesOf(setup: LockSetup, measured: Measured, trace: TraceScene): Generator<Scene> {
  yield* permitScenes(measured.times, setup)
  yield* calmScenes(measured.times, setup.algorithm.sharesProcess === true)
  yield* failureScenes(measured.times, setup.algorithm)
  traceCrowds(measured.times, setup.algorithm, trace)
  yield* faultScenes(measured.times, setup, votersIn(measured.alone, measured.times.readyMs))
  yield* refusalScenes(measured.times, setup)
  yield* sweepScenes(measured, trace)
  yield* commitScenes(measured.times, setup)
  yield outageScene(measured.times, setup)
}

const examineLock = (lock: AnyAlgorithm, options: ExamineOptions): Examined => {
  const { parameters = {} } = options
  const nature = measureNature(lock, parameters)
  const examiner = new Examiner(lock, options)
  const trace: TraceScene = (scene) => examiner.trace(scene)
  let whyIncomplete: string | undefined
  const attempt = <Result>(work: () => Result): Result | undefined => {
    try {
      return work()
    } catch (error) {
      if (!(error instanceof SimulationError)) throw error
      whyIncomplete ??= `its own code failed in a fixed run: ${error.message}`
      return undefined
    }
  }
  const measured = attempt(() => nature.intent && measureProfile(trace, nature, nature.intent))
  attempt(() => {
    for (const scene of measured
      ? scenesOf(lockSetupWith(lock, parameters), measured, trace)
      : []) {
      if (isTimeUp()) whyIncomplete ??= ENDED_EARLY
      if (examiner.isOver || isTimeUp()) break
      attempt(() => examiner.play(scene))
    }
  })
  const { runs, cutOff, defects, limits, endsProcess } = examiner
  const profile = measured && { ...measured.profile, endsProcess }
  return { runs, cutOff, defects, limits, ...given({ profile, whyIncomplete }) }
}

/** Examines a lock, within what the options allow. */
export const examine = (lock: AnyAlgorithm, options: ExamineOptions): Examined =>
  workloadOf(lock, options).isExamined === true
    ? currentHost().guarded(() =>
        withRecall(lock, () =>
          isOperation(lock) ? examineOperation(lock, options) : examineLock(lock, options),
        ),
      )
    : NOT_EXAMINED
