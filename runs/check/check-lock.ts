/** Checks one lock: repeats its counterexamples, makes fresh runs, and compares both with the recorded results. */

import type { AnyAlgorithm } from '#algorithms'
import type { VerdictName } from '#checkers'
import { isDefect } from '../endings/endings.ts'
import type { Job } from '../campaign/workers.ts'
import { runNaming } from '../explore/name-failures.ts'
import { verdictOfRuns } from '../explore/cells.ts'
import { explainViolation } from '../explore/smallest.ts'
import type { Explained, Unrepeatable } from '../explore/smallest.ts'
import type { CampaignSum } from '../explore/sum.ts'
import { VERSION } from '../files/version.ts'
import { currentHost } from '../plan/host.ts'
import type { Plan } from '../plan/plan.ts'
import { beginRun } from '../run/heartbeat.ts'
import { decides, isClaimed, isDoubtful } from '../run/outcome.ts'
import type { FatalLockError } from '../threads/pool.ts'
import { counterexampleOf } from '../shrink/explain.ts'
import type { Counterexample } from '../shrink/counterexample.ts'
import { breaks, shrink } from '../shrink/shrink-plan.ts'
import { checkersOf } from '../workloads/index.ts'
import { difference, differencesOf } from './differences.ts'
import type { Budget, Case, CheckDifference, Rechecked } from './differences.ts'
import { findEndingCases } from './ending-cases.ts'
import { compareWithRecord, differenceOfAdded, namesToRecord } from './named-differences.ts'
import type { EndingCase } from './named-differences.ts'
import type { RecordedLock } from './folder.ts'
import { coverageNote, withOrigin } from './since-record.ts'
import type { SinceRecord } from './since-record.ts'
import { recheck } from './recheck.ts'
import type { LockRecord } from '../files/record-file.ts'

/** One lock to check. */
export interface LockTask extends RecordedLock {
  /** Files and packages that have changed since its counterexamples were recorded, as text. This alone is not a difference. */
  readonly edits: readonly string[]
  readonly budget: Budget
  /** What has changed, if another version of locksim wrote its record. */
  readonly sinceRecord: SinceRecord | undefined
  /** Whether to collect new results for recording, instead of differences. */
  readonly update: boolean
}

/** The new results that `--update` writes. */
interface LockUpdate {
  readonly record: LockRecord
  readonly rewritten: readonly {
    readonly path: string
    readonly counterexample: Counterexample
    readonly why: string
  }[]
  readonly removed: readonly { readonly path: string; readonly why: string }[]
  readonly added: readonly Counterexample[]
}

/** The result for one lock. */
export interface LockCheck extends Pick<LockTask, 'algorithm' | 'budget' | 'edits' | 'recordPath'> {
  readonly files: readonly Rechecked[]
  /** The verdict on each guarantee, from the counterexamples and the fresh runs together. */
  readonly verdicts: Readonly<Record<string, VerdictName>>
  /** The recorded verdicts; undefined if there are none. */
  readonly recorded: LockRecord['guarantees'] | undefined
  readonly differences: readonly CheckDifference[]
  /** Changes that do not fail the check, a sentence each: new tokens, a new limit, a defect that is gone or was hidden. */
  readonly notes: readonly string[]
  readonly update: LockUpdate | undefined
}

const isBroken = ({ recheck: { outcome } }: Rechecked): boolean => outcome === 'still broken'

const casesOf = (
  algorithm: AnyAlgorithm,
  files: readonly Rechecked[],
  { record, budget: { seed, parameters, service } }: LockTask,
  { guarantees }: CampaignSum,
  begun: (run: number) => void,
): readonly Case[] =>
  checkersOf(algorithm).map(({ guarantee }) => {
    const own = files.filter(({ counterexample }) => counterexample.guarantee === guarantee)
    const { counts = {}, smallest } = guarantees[guarantee] ?? {}
    const source = { seed, parameters, service }
    const now = own.some(isBroken) ? 'violated' : verdictOfRuns(counts)
    return {
      guarantee,
      files: own,
      recorded: record?.guarantees[guarantee],
      now,
      decides: decides(algorithm, guarantee),
      isClaimed: isClaimed(algorithm, guarantee),
      isDoubtful: isDoubtful(algorithm, { guarantee, verdict: now }),
      violated: counts.violated ?? 0,
      smallest:
        smallest &&
        (() => explainViolation(algorithm, { source, run: smallest.run, guarantee }, begun)),
    }
  })

const failure = (message: string): CheckDifference => difference('fails', undefined, message)

const ownFailure = (
  { errors, firstErrors: [first] }: CampaignSum,
  { runs }: Budget,
): readonly CheckDifference[] =>
  first === undefined
    ? []
    : [
        failure(
          `its own code failed in ${errors} of ${runs} fresh runs, first in run ${first.run + 1} (seed ${first.seed}): ${first.message}`,
        ),
      ]

/** The run in which a thread ended. Counterexamples are counted first. */
const placeOf = (at: number, files: LockTask['files'], { seed }: Budget): string => {
  const file = files[at]
  return file === undefined
    ? `in fresh run ${at - files.length + 1} of seed ${seed}`
    : `in ${file.path}`
}

/** The result for a lock that crashed or hung its thread. Nothing of it is recorded. */
export const failedCheck = (
  { algorithm, budget, record, recordPath, files, edits }: LockTask,
  { beat: at, message }: FatalLockError,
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
  update: undefined,
})

const shrunk = (algorithm: AnyAlgorithm, guarantee: string, plan: Plan): Counterexample => {
  const smallest = shrink(algorithm, plan, breaks(algorithm, guarantee))
  return counterexampleOf({ algorithm, guarantee, ...smallest })
}

const counterexampleIn = (made: Explained | Unrepeatable | undefined): readonly Counterexample[] =>
  made === undefined || 'unrepeatable' in made ? [] : [made.counterexample]

/** New counterexamples: one for each defect without one, so that it stays recorded, and one for each other violated guarantee. */
const addedOf = (
  cases: readonly Case[],
  endings: readonly EndingCase[],
): readonly Counterexample[] => {
  const named = endings.flatMap(({ name, hasFile, smallest }) =>
    isDefect(name) && !hasFile ? counterexampleIn(smallest?.()) : [],
  )
  const isShown = ({ guarantee, files }: Case): boolean =>
    files.some(isBroken) || named.some((one) => one.guarantee === guarantee)
  return [
    ...named,
    ...cases.flatMap((one) => (isShown(one) ? [] : counterexampleIn(one.smallest?.()))),
  ]
}

const updateOf = (
  algorithm: AnyAlgorithm,
  { budget: { service, ...budget } }: LockTask,
  files: readonly Rechecked[],
  cases: readonly Case[],
  endings: readonly EndingCase[],
): LockUpdate => {
  const added = addedOf(cases, endings)
  // A probe may violate a guarantee that none of the fresh runs did.
  const verdictOf = ({ guarantee, now }: Case): VerdictName =>
    added.some((one) => one.guarantee === guarantee) ? 'violated' : now
  return {
    record: {
      locksim: VERSION,
      ...budget,
      ...(Object.keys(service).length === 0 ? {} : { service }),
      guarantees: Object.fromEntries(cases.map((one) => [one.guarantee, verdictOf(one)])),
      endings: [...namesToRecord(endings)],
    },
    rewritten: files.flatMap(({ path, counterexample: { guarantee }, recheck: found }) =>
      found.outcome === 'still broken' && !found.identical
        ? [{ path, why: found.message, counterexample: shrunk(algorithm, guarantee, found.plan) }]
        : [],
    ),
    removed: files.flatMap(({ path, recheck: found }) =>
      found.outcome === 'still broken' ? [] : [{ path, why: found.message }],
    ),
    added,
  }
}

/** What differs from the record: by guarantee, and by the names of defects that no differing guarantee shows. */
const compared = (
  algorithm: AnyAlgorithm,
  { record, budget, sinceRecord: since }: LockTask,
  cases: readonly Case[],
  endings: readonly EndingCase[],
): Pick<LockCheck, 'differences' | 'notes'> => {
  const { harmless, tokens, ...names } = compareWithRecord(record, cases, endings)
  const changes = cases.map((one, index) => harmless[index] ?? (since && coverageNote(one, since)))
  const added = names.added.flatMap((one) => differenceOfAdded(algorithm, one))
  const ofGuarantees = cases
    .filter((_one, index) => changes[index] === undefined)
    .flatMap((one) => differencesOf(one, { record, budget, tokens }))
    .filter(
      ({ kind, file, guarantee }) =>
        kind !== 'broken' ||
        file !== undefined ||
        added.every((one) => one.guarantee !== guarantee),
    )
  return {
    differences: [...added, ...ofGuarantees].map((one) => (since ? withOrigin(one, since) : one)),
    notes: [...names.notes, ...changes.filter((text) => text !== undefined)],
  }
}

const checkLock = (algorithm: AnyAlgorithm, task: LockTask): LockCheck => {
  const { record, budget, update } = task
  const { seed, parameters, service, runs } = budget
  const files = currentHost().guarded(() =>
    task.files.map(({ path, counterexample }, index): Rechecked => {
      beginRun(index)
      return { path, counterexample, recheck: recheck(counterexample, algorithm, service) }
    }),
  )
  const begun = (run: number): void => beginRun(files.length + run)
  const source = { seed, parameters, service }
  const sum = runNaming(algorithm, source, { from: 0, to: runs }, {}, begun)
  const cases = casesOf(algorithm, files, task, sum, begun)
  const endings =
    record === undefined && !update ? [] : findEndingCases(algorithm, budget, { files, sum }, begun)
  const { differences, notes } = update
    ? { differences: [], notes: [] }
    : compared(algorithm, task, cases, endings)
  return {
    algorithm: task.algorithm,
    budget,
    files,
    verdicts: Object.fromEntries(cases.map(({ guarantee, now }) => [guarantee, now])),
    edits: task.edits,
    recorded: record?.guarantees,
    recordPath: task.recordPath,
    differences: [...ownFailure(sum, budget), ...differences],
    notes,
    // If the code of a lock fails, its recorded results must not be overwritten.
    update:
      update && sum.errors === 0 ? updateOf(algorithm, task, files, cases, endings) : undefined,
  }
}

/** One job for each lock, not for each part of its runs: its verdicts depend on the counterexamples and the fresh runs together. */
export const checkJob: Job<LockTask, LockCheck> = {
  module: import.meta.url,
  name: 'checkJob',
  work: checkLock,
}
