/** Compares the failures of an operation with the recorded ones, by guarantee and name. */

import type { Operation } from '#algorithms'
import type { GuaranteeName, VerdictName } from '#checkers'
import { whyFewJudged } from '../fuzz/fuzz-outcome.ts'
import { diagnose } from '../../explain/diagnosis/diagnose.ts'
import {
  failuresText,
  mildestFirst,
  noteOn,
  searchedOperation,
  unaccepted,
} from '../diff/job-failures.ts'
import { newlyAccepted } from '../../engine/run/accepted-limits.ts'
import { FORGETS_UNKNOWN } from '../../engine/endings/job-endings.ts'
import { currentHost } from '../../engine/plan/host.ts'
import { isScripted } from '../../engine/plan/work.ts'
import type { Runner } from '../../engine/runner/runner.ts'
import { counterexampleOf } from '../../explain/shrink/explain.ts'
import { guaranteesOf } from '../../engine/workloads/index.ts'
import { compareFailures } from '../../explain/answer/compare-answers.ts'
import { hasFailure } from '../../explain/diagnosis/failing-run.ts'
import type { FailingRun, NamedFailure } from '../../explain/diagnosis/failing-run.ts'
import type { LockRecord } from '../../files/record-file.ts'
import { difference } from './differences.ts'
import type { Rechecked } from './differences.ts'
import { examinationToRecord } from './examined-differences.ts'
import type { CheckRuns, Judgement, LockCheck, LockTask } from './lock-task.ts'
import { budgetToRecord, counterexampleIn, isBroken, updatedFiles } from './new-record.ts'
import { lostReleases } from '../diff/lost-release.ts'
import { verdictOfRuns } from '../fuzz/campaign-outcome.ts'
import { failingRunsIn, firstOfEachName } from '../fuzz/choose-causes.ts'

type SavedFailure = FailingRun & { readonly file: string }

const diagnoseFiles = (runner: Runner, files: readonly Rechecked[]): readonly SavedFailure[] =>
  files.flatMap(({ path: file, counterexample, recheck }) => {
    if (recheck.outcome !== 'still broken') return []
    const guarantee = counterexample.guarantee as GuaranteeName
    const found = currentHost().guarded(() => diagnose({ runner, guarantee }, recheck.plan))
    return found ? { guarantee, ending: found.ending.name, plan: found.plan, file } : []
  })

/** The failures of an operation: one for each guarantee and name, the mildest first. */
interface JobResults extends CheckRuns {
  readonly operation: Operation
  readonly record: LockRecord | undefined
  readonly failures: readonly FailingRun[]
  readonly saved: readonly SavedFailure[]
  readonly recorded: readonly NamedFailure[]
}

const isInSweep = ({ examined }: JobResults, failure: FailingRun): boolean =>
  hasFailure([...examined.defects, ...examined.limits], failure)

/** A recorded mistake also shows under worse faults, and any edit changes which of them the random runs meet. */
const mayBeLuck = (results: JobResults, failure: FailingRun): boolean =>
  !isInSweep(results, failure) &&
  unaccepted(results.operation, results.recorded)
    .filter((one) => one.guarantee === failure.guarantee && mildestFirst(one, failure) < 0)
    .some((one) => hasFailure(results.failures, one))

/** One difference for the new failures of a guarantee, with the story of the mildest. */
const explainWorse = (results: JobResults, worse: readonly FailingRun[]) => {
  const [first] = worse
  if (first === undefined) return []
  const { guarantee } = first
  const saved = results.saved.find((one) => hasFailure([one], first))
  const made = results.explain(saved ?? first)
  if ('unrepeatable' in made) return [difference('fails', undefined, made.unrepeatable)]
  const message = [
    made.ending?.forgetsUnknown && FORGETS_UNKNOWN,
    `${guarantee} is violated${results.record ? ', and this is new' : ''}: ${failuresText(worse)}`,
    results.record &&
      !isInSweep(results, first) &&
      'the sweep does not show it, so the recorded runs may have missed it',
  ].filter(Boolean)
  return [difference('broken', guarantee, message.join('; '), { ...made, file: saved?.file })]
}

/** A repair must be recorded, or the failure could return unnoticed. What only random runs have shown may be gone by luck. */
const repairOf = ({ operation, files, recorded, failures }: JobResults, name: GuaranteeName) => {
  const isOpen = (some: readonly NamedFailure[]): boolean =>
    unaccepted(operation, some).some(({ guarantee }) => guarantee === name)
  const wasInSweep = files
    .filter((file) => !isBroken(file))
    .some(({ counterexample: { guarantee, plan } }) => guarantee === name && isScripted(plan))
  if (!wasInSweep || !isOpen(recorded) || isOpen(failures)) return []
  const message = `${name} is recorded as violated, and these failures are gone`
  return [difference('no longer broken', name, message)]
}

const compared = (results: JobResults): Pick<LockCheck, 'differences' | 'notes'> => {
  const { operation, record } = results
  const { added, hidden, gone } = compareFailures(results.recorded, results.failures)
  const visible = added.filter((one) => !hidden.includes(one))
  const open = unaccepted(operation, visible)
  const accepted = visible.filter((one) => !open.includes(one))
  const lucky = open.filter((one) => mayBeLuck(results, one))
  const notes = [
    ...noteOn('no longer found', gone),
    ...noteOn('hidden by the recorded race, so not counted as new', hidden),
    ...noteOn('new, but accepted', accepted),
    ...noteOn('not in the sweep, so perhaps not new', lucky),
    ...newlyAccepted(record?.accepts, operation.accepts),
  ]
  const differences = guaranteesOf(operation).flatMap((name) => {
    const worse = open.filter((one) => one.guarantee === name && !lucky.includes(one))
    return [...explainWorse(results, worse), ...repairOf(results, name)]
  })
  for (const text of lostReleases(record?.keys, operation.observed))
    differences.push(difference('changed', 'progress', text))
  return { differences, notes: record === undefined ? [] : notes }
}

export const judgeOperation = (runner: Runner, task: LockTask, runs: CheckRuns): Judgement => {
  const operation = runner.algorithm as Operation
  const { record } = task
  const { sum, examined, files } = runs
  const saved = diagnoseFiles(runner, files)
  const drawn = failingRunsIn(sum, runs.planOf)
  const failures = firstOfEachName(examined, [...drawn, ...saved]).toSorted(mildestFirst)
  const recorded = (record?.failures ?? []) as readonly NamedFailure[]
  const verdictOn = (name: GuaranteeName): VerdictName =>
    failures.some(({ guarantee }) => guarantee === name)
      ? 'violated'
      : verdictOfRuns(sum.guarantees[name]?.counts ?? {})
  const verdicts = Object.fromEntries(guaranteesOf(operation).map((one) => [one, verdictOn(one)]))
  const doubts = ['held', 'violated'].includes(verdictOn('invariant'))
    ? whyFewJudged(examined, sum.guarantees.invariant?.counts, sum.runs, sum)
    : [`invariant is ${verdictOn('invariant')} in the random runs`]
  const { leasesMs, keptKeysMs } = operation.observed
  return {
    verdicts,
    operation: searchedOperation(operation, examined, failures),
    doubts: doubts.map((why) => difference('untested', 'invariant', why)),
    compare: () => compared({ ...runs, operation, record, failures, saved, recorded }),
    makeUpdate: () => ({
      record: {
        ...budgetToRecord(task.budget),
        guarantees: verdicts,
        keys: { leasesMs, keptKeysMs },
        ...examinationToRecord(operation, { ...examined, defects: [] }),
        failures: failures.flatMap(({ guarantee, ending }) =>
          ending ? { guarantee, ending } : [],
        ),
      },
      // Shrinking could lead to a failure of another name.
      ...updatedFiles(files, (guarantee, plan) =>
        counterexampleOf({
          runner,
          guarantee,
          plan,
          minimal: false,
          everyFault: true,
        }),
      ),
      added: failures.flatMap((one) =>
        hasFailure(saved, one) ? [] : counterexampleIn(runs.explain(one)),
      ),
    }),
  }
}
