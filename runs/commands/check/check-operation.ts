/** Compares the failures of an operation with the recorded ones, by guarantee and name. */

import type { Operation } from '#algorithms'
import type { GuaranteeName, VerdictName } from '#checkers'
import { whyFewJudged } from '../fuzz/fuzz-outcome.ts'
import { diagnose } from '../../explain/diagnosis/diagnose.ts'
import { failuresText, mildestFirst, noteOn, unaccepted } from '../diff/job-failures.ts'
import type { NamedFailure } from '../diff/job-failures.ts'
import { newlyAccepted } from '../../engine/run/accepted-limits.ts'
import { FORGETS_UNKNOWN } from '../../engine/endings/job-endings.ts'
import { currentHost } from '../../engine/plan/host.ts'
import { isScripted } from '../../engine/plan/work.ts'
import { counterexampleOf } from '../../explain/shrink/explain.ts'
import { guaranteesOf } from '../../engine/workloads/index.ts'
import { compareFailures, hasFailure } from '../../explain/answer/compare-answers.ts'
import type { FailingRun } from '../../explain/diagnosis/failing-run.ts'
import { difference } from './differences.ts'
import type { CheckDifference, Rechecked } from './differences.ts'
import { examinationToRecord } from './examined-differences.ts'
import type { CheckRuns, LockTask } from './lock-task.ts'
import { budgetToRecord, counterexampleIn, updatedFiles } from './new-record.ts'
import type { LockUpdate } from './new-record.ts'
import { lostReleases } from '../diff/lost-release.ts'
import { verdictOfRuns } from '../fuzz/campaign-outcome.ts'
import { failingRunsIn, firstOfEachName } from '../fuzz/choose-causes.ts'

type SavedFailure = FailingRun & { readonly file: string }

const diagnoseFiles = (
  algorithm: Operation,
  files: readonly Rechecked[],
): readonly SavedFailure[] =>
  files.flatMap(({ path: file, counterexample, recheck }) => {
    if (recheck.outcome !== 'still broken') return []
    const guarantee = counterexample.guarantee as GuaranteeName
    const found = currentHost().guarded(() => diagnose({ algorithm, guarantee }, recheck.plan))
    return found ? { guarantee, ending: found.ending.name, plan: found.plan, file } : []
  })

export class OperationCheck {
  readonly verdicts: Readonly<Record<string, VerdictName>>
  /** One for each guarantee and name, the mildest first. */
  readonly failures: readonly FailingRun[]
  private readonly saved: readonly SavedFailure[]
  private readonly recorded: readonly NamedFailure[]
  private readonly operation: Operation
  private readonly task: LockTask
  private readonly runs: CheckRuns

  constructor(operation: Operation, task: LockTask, runs: CheckRuns) {
    this.operation = operation
    this.task = task
    this.runs = runs
    this.recorded = (task.record?.failures ?? []) as readonly NamedFailure[]
    this.saved = diagnoseFiles(operation, runs.files)
    const others = [...failingRunsIn(runs.sum, runs.planOf), ...this.saved]
    this.failures = firstOfEachName(runs.examined, others).toSorted(mildestFirst)
    this.verdicts = Object.fromEntries(
      guaranteesOf(operation).map((name) => [
        name,
        this.failures.some(({ guarantee }) => guarantee === name)
          ? 'violated'
          : verdictOfRuns(runs.sum.guarantees[name]?.counts ?? {}),
      ]),
    )
  }

  /** Why these runs prove too little to pass, or to be recorded. */
  get doubts(): readonly CheckDifference[] {
    const { sum, examined } = this.runs
    const { invariant: verdict } = this.verdicts
    const isTested = verdict === 'held' || verdict === 'violated'
    const reasons = isTested
      ? whyFewJudged(examined, sum.guarantees.invariant?.counts, sum.runs)
      : [`invariant is ${verdict} in the fresh runs`]
    return reasons.map((why) => difference('untested', 'invariant', why))
  }

  compare(): { differences: readonly CheckDifference[]; notes: readonly string[] } {
    const { operation, failures, recorded } = this
    const { record } = this.task
    const { added, hidden, gone } = compareFailures(recorded, failures)
    const visible = added.filter((one) => !hidden.includes(one))
    const open = unaccepted(operation, visible)
    const accepted = visible.filter((one) => !open.includes(one))
    const lucky = open.filter((one) => this.mayBeLuck(one))
    const worse = open.filter((one) => !lucky.includes(one))
    const notes = [
      ...noteOn('no longer found', gone),
      ...noteOn('hidden by the recorded race, so not counted as new', hidden),
      ...noteOn('new, but accepted', accepted),
      ...noteOn('not in the sweep, so perhaps not new', lucky),
      ...newlyAccepted(record?.accepts, operation.accepts),
    ]
    return {
      differences: [
        ...guaranteesOf(operation).flatMap((name) => [
          ...this.explainWorse(worse.filter(({ guarantee }) => guarantee === name)),
          ...this.repairOf(name),
        ]),
        ...lostReleases(record?.keys, operation.observed).map((text) =>
          difference('changed', 'progress', text),
        ),
      ],
      notes: record === undefined ? [] : notes,
    }
  }

  /** The record, with a counterexample for each failure. */
  makeUpdate(): LockUpdate {
    const { operation: algorithm, failures, saved } = this
    const { leasesMs, keptKeysMs } = algorithm.observed
    return {
      record: {
        ...budgetToRecord(this.task.budget),
        guarantees: this.verdicts,
        keys: { leasesMs, keptKeysMs },
        ...examinationToRecord(algorithm, { ...this.runs.examined, defects: [] }),
        failures: failures.flatMap(({ guarantee, ending }) =>
          ending ? { guarantee, ending } : [],
        ),
      },
      // Shrinking could lead to a failure of another name.
      ...updatedFiles(this.runs.files, (guarantee, plan) =>
        counterexampleOf({ algorithm, guarantee, plan, minimal: false, everyFault: true }),
      ),
      added: failures.flatMap((one) =>
        hasFailure(saved, one) ? [] : counterexampleIn(this.runs.explain(one)),
      ),
    }
  }

  private isInSweep(failure: FailingRun): boolean {
    const { defects, limits } = this.runs.examined
    return hasFailure([...defects, ...limits], failure)
  }

  /** A recorded mistake also shows under worse faults, and any edit changes which of them the random runs meet. */
  private mayBeLuck(failure: FailingRun): boolean {
    return (
      !this.isInSweep(failure) &&
      unaccepted(this.operation, this.recorded).some(
        (one) =>
          one.guarantee === failure.guarantee &&
          mildestFirst(one, failure) < 0 &&
          hasFailure(this.failures, one),
      )
    )
  }

  /** One difference for the new failures of a guarantee, with the story of the mildest. */
  private explainWorse(worse: readonly FailingRun[]): readonly CheckDifference[] {
    const [first] = worse
    if (first === undefined) return []
    const { guarantee } = first
    const saved = this.saved.find((one) => hasFailure([one], first))
    const made = this.runs.explain(saved ?? first)
    if ('unrepeatable' in made) return [difference('fails', undefined, made.unrepeatable)]
    const isRecorded = this.task.record !== undefined
    const message = [
      ...(made.ending?.forgetsUnknown === true ? [FORGETS_UNKNOWN] : []),
      `${guarantee} is violated${isRecorded ? ', and this is new' : ''}: ${failuresText(worse)}`,
      ...(isRecorded && !this.isInSweep(first)
        ? ['the sweep does not show it, so the recorded runs may have missed it']
        : []),
    ].join('; ')
    return [difference('broken', guarantee, message, { ...made, file: saved?.file })]
  }

  /** A repair must be recorded, or the failure could return unnoticed. What only random runs have shown may be gone by luck. */
  private repairOf(guarantee: GuaranteeName): readonly CheckDifference[] {
    const isOpen = (failures: readonly NamedFailure[]): boolean =>
      unaccepted(this.operation, failures).some((one) => one.guarantee === guarantee)
    const wasInSweep = this.runs.files.some(
      ({ counterexample: one, recheck }) =>
        one.guarantee === guarantee && isScripted(one.plan) && recheck.outcome !== 'still broken',
    )
    if (!wasInSweep || !isOpen(this.recorded) || isOpen(this.failures)) return []
    const message = `${guarantee} is recorded as violated, and these failures are gone`
    return [difference('no longer broken', guarantee, message)]
  }
}
