/** The examination of an operation: runs its sweep from the mildest trouble on, and collects one failure of each name. */

import type { Operation } from '#algorithms'
import { SimulationError } from '#sim'
import type { FactEvent, TraceEvent } from '#sim'
import { diagnose } from '../diagnosis/diagnose.ts'
import { failuresIn } from '../diagnosis/hold-failures.ts'
import { acceptedBy } from '../../engine/run/accepted-limits.ts'
import { isDefect } from '../../engine/endings/endings.ts'
import { JOB_ENDINGS } from '../../engine/endings/job-endings.ts'
import type { JobEndingName } from '../../engine/endings/job-endings.ts'
import { given } from '../../engine/plan/defaults.ts'
import type { ScenarioPlan } from '../../engine/plan/plan.ts'
import { statedFor } from '../../engine/plan/service-options.ts'
import { jobsIn } from '../../engine/requests/job-requests.ts'
import type { JobOfRun } from '../../engine/requests/job-requests.ts'
import { reportProgress } from '../../engine/run/job-progress.ts'
import { run } from '../../engine/run/run-plan.ts'
import { isTimeUp } from '../../engine/run/time-up.ts'
import { troublesOf } from '../../engine/workloads/operation/job-troubles.ts'
import type { ExamineOptions } from './examine.ts'
import { ENDED_EARLY } from './examined.ts'
import type { Examined } from './examined.ts'
import { planJobScene } from '../../plans/fixed/operation/job-scenes.ts'
import { JobSweep } from '../../plans/fixed/operation/job-sweep.ts'
import type { JobScenes } from '../../plans/fixed/operation/job-scenes.ts'
import { announceFailure } from '../diagnosis/announce.ts'
import { hasFailure, withoutShadowed } from '../diagnosis/failing-run.ts'
import type { FailingRun } from '../diagnosis/failing-run.ts'
import { watchWeakness } from './weak-invariant.ts'

/** Runs scenes, and collects what they show. */
class OperationExaminer {
  readonly failures: FailingRun[] = []
  readonly counts = { runs: 0, cutOff: 0, jobs: 0, returned: 0, unjudged: 0, longestPauseMs: 0 }
  weakness: string | undefined
  whyIncomplete: string | undefined
  private readonly operation: Operation
  private readonly options: ExamineOptions
  private readonly accepts: readonly string[]
  private weaknessIn: ReturnType<typeof watchWeakness> | undefined

  constructor(operation: Operation, options: ExamineOptions) {
    this.operation = operation
    this.options = options
    this.accepts = acceptedBy(operation, options.accept)
  }

  /** Whether scenes that look for this name can add nothing. */
  private isSettled(name: JobEndingName): boolean {
    const { guarantee, isCompared = false } = this.options
    const wantsBoth = isCompared && guarantee === undefined && isDefect(name)
    return (
      this.hasFound(name, guarantee ?? 'invariant') &&
      (!wantsBoth || this.hasFound(name, 'progress'))
    )
  }

  private hasFound(name: JobEndingName, wanted: string): boolean {
    const { endsAtDefect = false } = this.options
    return this.failures.some(
      ({ guarantee, ending }) =>
        (guarantee === wanted && (ending === name || ending === 'race')) ||
        (endsAtDefect && this.accepts.every((accepted) => accepted !== ending)),
    )
  }

  search(name: JobEndingName, scenes: JobScenes): void {
    let jobs: readonly JobOfRun[] = []
    while (!this.isSettled(name)) {
      const { done, value } = scenes.next(jobs)
      if (done === true) return
      if (isTimeUp()) return void (this.whyIncomplete ??= ENDED_EARLY)
      const { onlyProgress = false, ...scene } = value
      try {
        jobs = this.play(scene, onlyProgress, !this.accepts.includes(name))
      } catch (error) {
        if (!(error instanceof SimulationError)) throw error
        this.whyIncomplete ??= `its own code failed in a fixed run: ${error.message}`
        jobs = []
      }
    }
  }

  private play(scene: ScenarioPlan, onlyProgress: boolean, mayWarn: boolean): readonly JobOfRun[] {
    const { operation, options, counts } = this
    const planOf = (one: ScenarioPlan) =>
      planJobScene(operation, one, statedFor(operation, options.service))
    const plan = planOf(scene)
    const [facts, events]: [FactEvent[], TraceEvent[]] = [[], []]
    const isWatched = mayWarn && !onlyProgress && plan.clients === 2 && this.weakness === undefined
    const result = run(plan, {
      algorithm: operation,
      lines: 'none',
      fact: (one) => facts.push(one),
      ...(isWatched && { record: (one: TraceEvent) => events.push(one) }),
    })
    const verdict = result.verdicts.find(({ guarantee }) => guarantee === 'invariant')?.verdict
    const jobs = jobsIn(facts)
    reportProgress('runs', ++counts.runs)
    counts.jobs += jobs.length
    counts.returned += jobs.filter(({ hasReturned }) => hasReturned).length
    if (result.why === 'event-budget') counts.cutOff++
    if (verdict === 'inconclusive') counts.unjudged++
    for (const fault of verdict === 'inconclusive' ? [] : plan.faults)
      if (fault.kind === 'pause')
        counts.longestPauseMs = Math.max(counts.longestPauseMs, fault.forMs)
    if (isWatched && verdict === 'held')
      this.weakness = (this.weaknessIn ??= watchWeakness(operation, planOf))(events)
    for (const failure of failuresIn(result, facts, options.guarantee))
      if (!onlyProgress || failure.guarantee === 'progress') this.confirm(failure)
    return jobs
  }

  private confirm({ guarantee, ending, plan }: FailingRun): void {
    if (hasFailure(this.failures, { guarantee, ending })) return
    const found = diagnose({ algorithm: this.operation, guarantee }, plan)
    const named = found && { guarantee, ending: found.ending.name, plan: found.plan }
    if (!named || hasFailure(this.failures, named)) return
    announceFailure({ algorithm: this.operation, guarantee }, found)
    this.failures.push(named)
  }
}

export const examineOperation = (operation: Operation, options: ExamineOptions): Examined => {
  const { faults: kinds } = options
  const troubles = troublesOf(operation, { kinds, stated: statedFor(operation, options.service) })
  const sweep = new JobSweep(operation, troubles, kinds?.includes('disk') ?? true)
  const examiner = new OperationExaminer(operation, options)
  for (const name of JOB_ENDINGS) examiner.search(name, sweep.scenesFor(name))
  const { weakness, whyIncomplete } = examiner
  const { runs, cutOff, ...counts } = examiner.counts
  const failures = withoutShadowed(examiner.failures)
  return {
    runs,
    cutOff,
    ...given({ whyIncomplete }),
    sweep: {
      ...counts,
      clients: sweep.clients,
      troubles: troubles.map(({ name }) => name),
      leftOut: sweep.leftOut,
      ...given({ weakness }),
    },
    defects: failures.flatMap((one) =>
      isDefect(one.ending) ? { ...one, key: `${one.guarantee}, ${one.ending}` } : [],
    ),
    limits: failures.filter(({ ending }) => !isDefect(ending)),
  }
}
