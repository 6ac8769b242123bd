/** Checks one lock: repeats its counterexamples, makes random runs, and compares both with the recorded results. */

import { hasInvariant, isOperation, isRealCode } from '#algorithms'
import type { AnyAlgorithm } from '#algorithms'
import type { WorkerTask } from '../fuzz/workers.ts'
import { isDefect } from '../../engine/endings/endings.ts'
import { explainedBy, READERS } from '../../engine/endings/hold-readers.ts'
import { given } from '../../engine/plan/defaults.ts'
import { assumedOf } from '../../explain/answer/answer.ts'
import { examine } from '../../explain/examine/examine.ts'
import { runNaming } from '../fuzz/name-failures.ts'
import { explainViolation } from '../fuzz/smallest.ts'
import type { CampaignSum } from '../fuzz/sum.ts'
import { currentHost } from '../../engine/plan/host.ts'
import { jobErrorNotes } from '../../engine/requests/job-errors.ts'
import { beginRun } from '../../engine/run/heartbeat.ts'
import { decides, isClaimed, isDoubtful } from '../../engine/run/outcome.ts'
import type { Runner } from '../../engine/runner/runner.ts'
import type { FatalLockError } from '../../user-code/threads/pool.ts'
import { checkersOf } from '../../engine/workloads/index.ts'
import { difference, differencesOf } from './differences.ts'
import type { Budget, Case, CheckDifference, Rechecked } from './differences.ts'
import { findEndingCases } from './ending-cases.ts'
import { compareExamination, withFixedViolation } from './examined-differences.ts'
import type { CheckRuns, Judgement, LockCheck, LockTask } from './lock-task.ts'
import { compareWithRecord, differenceOfAdded } from './named-differences.ts'
import { isBroken, updateOf } from './new-record.ts'
import type { LockResults } from './new-record.ts'
import { coverageNote, withOrigin } from './since-record.ts'
import { recheck } from './recheck.ts'
import { searchedOperation } from '../diff/job-failures.ts'
import { NOT_EXAMINED } from '../../explain/examine/examined.ts'
import { verdictOfRuns, withBusyRuns } from '../fuzz/campaign-outcome.ts'
import { planOfRun } from '../fuzz/campaign.ts'
import { smallestRunIn } from '../fuzz/choose-causes.ts'
import { judgeOperation } from './check-operation.ts'
import { withLimitViolations } from './limit-verdicts.ts'
import { excuseByUpdate, findsMoreNote, hasNewFixedRuns, lacksDigests } from './older-record.ts'
import { isOnlyRarer, rarerNote } from './other-runs.ts'
import { compareSituations } from './situation-differences.ts'
import { excuseByTuning, isTuned } from './tuning.ts'
import { withinRecord } from './within-record.ts'

const casesOf = (
  algorithm: AnyAlgorithm,
  { record }: LockTask,
  { files, sum, planOf, explain, examined }: CheckRuns,
): readonly Case[] =>
  checkersOf(algorithm).map(({ guarantee }) => {
    const own = files.filter(({ counterexample }) => counterexample.guarantee === guarantee)
    const { counts = {} } = sum.guarantees[guarantee] ?? {}
    const smallest = smallestRunIn(sum, guarantee, planOf)
    const now = own.some(isBroken)
      ? 'violated'
      : verdictOfRuns(withBusyRuns(guarantee, counts, examined))
    return {
      guarantee,
      files: own,
      recorded: record?.guarantees[guarantee],
      now,
      decides: decides(algorithm, guarantee),
      isClaimed: isClaimed(algorithm, guarantee),
      isDoubtful: isDoubtful(algorithm, { guarantee, verdict: now }),
      violated: counts.violated ?? 0,
      smallest: smallest && (() => explain(smallest)),
    }
  })

const failure = (message: string): CheckDifference => difference('fails', undefined, message)

const ownFailure = (
  { errors, firstErrors: [first] }: CampaignSum,
  { runs }: Budget,
): CheckDifference | undefined =>
  first &&
  failure(
    `its own code failed in ${errors} of ${runs} random runs, first in run ${first.run + 1} (seed ${first.seed}): ${first.message}`,
  )

/** The run in which a thread ended. Counterexamples are counted first. */
const placeOf = (at: number, files: LockTask['files'], { seed, runs }: Budget): string => {
  if (at === files.length + runs) return 'in a systematic run'
  const file = files[at]
  return file === undefined
    ? `in random run ${at - files.length + 1} of seed ${seed}`
    : `in ${file.path}`
}

/** The result for a lock that crashed or hung its thread. Nothing of it is recorded. */
export const failedCheck = (
  { algorithm, budget, record, recordPath, files, edits }: LockTask,
  { beat: at, message }: FatalLockError,
  loaded: AnyAlgorithm,
): LockCheck => ({
  algorithm,
  budget,
  files: [],
  verdicts: {},
  edits,
  recorded: record?.guarantees,
  recordPath,
  differences: [
    failure(`its code ${message}${at === undefined ? '' : `, ${placeOf(at, files, budget)}`}`),
  ],
  notes: [],
  ...(isOperation(loaded) && { operation: searchedOperation(loaded, NOT_EXAMINED) }),
  update: undefined,
})

/** An edit of real code moves its requests, so luck decides what few runs test and nobody claims. */
const luckNote = (
  algorithm: AnyAlgorithm,
  { guarantee, recorded, now, files, decides: isDeciding }: Case,
) => {
  const isByLuck = isRealCode(algorithm) && !isDeciding && !(explainedBy(guarantee) in READERS)
  return isByLuck && recorded !== undefined && (now !== recorded || !files.every(isBroken))
    ? `${guarantee} is recorded as ${recorded}, and is ${now} now; the lock does not claim it`
    : undefined
}

/** Without its function, the guarantee has no verdict that could differ from the record. */
const droppedInvariant = (algorithm: AnyAlgorithm, { record }: LockTask) => {
  const recorded = record?.guarantees['invariant']
  if (recorded === undefined || hasInvariant(algorithm)) return []
  const message = `invariant is recorded as ${recorded}, but the model no longer states one`
  return [difference('untested', 'invariant', message)]
}

/** What differs from the record: by guarantee, and by the names of defects that no differing guarantee shows. */
const compared = (
  runner: Runner,
  task: LockTask,
  { cases, endings, examined }: LockResults,
): Pick<LockCheck, 'differences' | 'notes'> => {
  const { algorithm } = runner
  const { record, budget, sinceRecord: since } = task
  const fixed = compareExamination(runner, task, examined)
  const { harmless, tokens, ...names } = compareWithRecord(
    record,
    cases,
    endings,
    algorithm.accepts,
  )
  const changes = cases.map(
    (one, index) =>
      harmless[index] ?? (since && coverageNote(one, since)) ?? luckNote(algorithm, one),
  )
  const added = [
    ...fixed.differences,
    ...names.added.flatMap((one) => differenceOfAdded(algorithm, one)),
  ]
  const ofGuarantees = cases
    .filter((_one, index) => changes[index] === undefined)
    .flatMap((one) => differencesOf(one, { record, budget, tokens }))
    .filter(
      ({ kind, file, guarantee }) =>
        kind !== 'broken' ||
        file !== undefined ||
        added.every((one) => one.guarantee !== guarantee),
    )
  const all = [...added, ...ofGuarantees, ...droppedInvariant(algorithm, task)]
  const rarer = all.filter(
    (one) => task.hasOnlyOtherRuns && record && isOnlyRarer(record, cases, one),
  )
  const differences = all.filter((one) => !rarer.includes(one))
  // A new defect also shows in situations, and its counterexample says more. After tuning, it may turn out to be old.
  const hasDefect = differences.some(({ ending }) => isDefect(ending)) && !isTuned(algorithm, task)
  const situations = hasDefect ? undefined : compareSituations(runner, task, examined)
  return {
    differences: [...(situations?.differences ?? []), ...differences],
    notes: [
      ...(situations?.notes ?? []),
      ...rarer.map(rarerNote),
      ...fixed.notes,
      ...names.notes,
      ...changes.filter((text) => text !== undefined),
    ],
  }
}

const judgeLock = (runner: Runner, task: LockTask, runs: CheckRuns): Judgement => {
  const { files, examined } = runs
  const { record, update } = task
  const seen = casesOf(runner.algorithm, task, runs).map((one) =>
    withFixedViolation(runner, task, one, examined),
  )
  const cases = withLimitViolations(runner, task, seen, examined)
  const endings = record === undefined && !update ? [] : findEndingCases(runner, runs)
  const results = { cases, endings, examined }
  return {
    verdicts: Object.fromEntries(cases.map(({ guarantee, now }) => [guarantee, now])),
    ...(lacksDigests(task) && !update && { needsUpdate: true }),
    compare: () => compared(runner, task, results),
    makeUpdate: () => updateOf(runner, task, files, results),
  }
}

/** Compares the runs with their record, or makes a new record of them. */
export const judgeRuns = (runner: Runner, task: LockTask, made: CheckRuns) => {
  const { budget, update, sinceRecord: since } = task
  const { examined, beyond } = withinRecord(task, made.examined)
  const runs = { ...made, examined }
  const [judged, noun] = isOperation(runner.algorithm)
    ? [judgeOperation(runner, task, runs), 'code']
    : [judgeLock(runner, task, runs), 'lock']
  const { doubts = [], compare, makeUpdate, ...shown } = judged
  const { whyIncomplete } = examined
  // The old systematic runs did not get to the place at which the code fails.
  const isExcused = hasNewFixedRuns(task) && !update
  const failed =
    ownFailure(runs.sum, budget) ??
    (whyIncomplete === undefined || isExcused ? undefined : failure(whyIncomplete))
  const gaps = [...(failed ? [failed] : []), ...doubts]
  const found = update ? { differences: [], notes: [] } : compare()
  const excused = excuseByUpdate(task, examined, [...gaps, ...found.differences], noun)
  const counts = (one: CheckDifference): boolean => !excused.differences.includes(one)
  return {
    ...shown,
    differences: [
      ...gaps.filter(counts),
      ...found.differences
        .filter(counts)
        .map((one) => (since ? withOrigin(one, since, noun) : one)),
    ],
    notes: [
      ...found.notes,
      ...beyond,
      ...excused.notes,
      ...(whyIncomplete !== undefined && isExcused
        ? [findsMoreNote({ message: whyIncomplete })]
        : []),
    ],
    ...given({ search: examined.search }),
    // If its code fails, the recorded results must not be overwritten.
    update: update && gaps.length === 0 ? makeUpdate() : undefined,
  }
}

/** Repeats the saved counterexamples. */
export const recheckFiles = (algorithm: AnyAlgorithm, { files, budget }: LockTask) =>
  currentHost().guarded(() =>
    files.map(({ path, counterexample }, index): Rechecked => {
      beginRun(index)
      return { path, counterexample, recheck: recheck(counterexample, algorithm, budget.service) }
    }),
  )

/** The random and the systematic runs. The search goes at least as far as that of the record. */
export const makeFreshRuns = (
  runner: Runner,
  {
    files,
    record,
    budget: { seed, parameters, service, runs, effort },
  }: Pick<LockTask, 'files' | 'budget'> & Partial<Pick<LockTask, 'record'>>,
): Omit<CheckRuns, 'files'> => {
  const begun = (run: number): void => beginRun(files.length + run)
  const source = { seed, parameters, service }
  const sum = runNaming(runner, source, { from: 0, to: runs }, {}, begun)
  begun(runs)
  return {
    sum,
    planOf: (run) => planOfRun(runner.algorithm, source, run),
    explain: (failing) => explainViolation(runner, failing, { source }, begun),
    examined: examine(runner, {
      parameters,
      service,
      effort,
      throughRank: effort === record?.effort ? record?.searchedRank : undefined,
      isCompared: true,
    }),
  }
}

const checkLock = (runner: Runner, task: LockTask): LockCheck => {
  const { algorithm } = runner
  const { record, budget, edits, recordPath } = task
  const files = recheckFiles(algorithm, task)
  const made = { files, ...makeFreshRuns(runner, task) }
  const { inputs = [], warnings = [] } = algorithm.realCode?.notes ?? {}
  return {
    algorithm: task.algorithm,
    caveats: [
      ...inputs,
      ...warnings,
      ...(made.examined.caveats ?? []),
      ...(made.examined.untestedRules ?? []).flatMap(({ title, verdict, why }) =>
        verdict === 'untested' ? `untested (${title}): ${why}` : [],
      ),
      ...jobErrorNotes(made.examined.sweep?.errors),
    ],
    ...given({ conditions: assumedOf(algorithm).conditions }),
    budget,
    files,
    edits,
    recorded: record?.guarantees,
    ...given({ recordedCode: record?.code ?? files[0]?.counterexample.code }),
    systematicRuns: made.examined.runs,
    recordPath,
    ...judgeRuns(runner, task, made),
  }
}

/** One task for each lock, not for each part of its runs: its verdicts depend on the counterexamples and the random runs together. */
export const checkTask: WorkerTask<LockTask, LockCheck> = {
  module: import.meta.url,
  name: 'checkTask',
  work: (runner, task) =>
    excuseByTuning(runner, task, checkLock(runner, task), (other) => checkLock(runner, other)),
}
