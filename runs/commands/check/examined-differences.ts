/** Compares the examination of a lock with its record: the profile, and the rules that it breaks. */

import type { AnyAlgorithm } from '#algorithms'
import { newlyAccepted } from '../../engine/run/accepted-limits.ts'
import { explainedBy } from '../../engine/endings/hold-readers.ts'
import { isCovered } from '../../explain/examine/defect-keys.ts'
import { defectsBeyond, EXAMINATION_EDITION, keysOf } from '../../explain/examine/examined.ts'
import type { Examined } from '../../explain/examine/examined.ts'
import { placeChanges, profileChanges } from '../../plans/fixed/profile.ts'
import { explainViolation } from '../fuzz/smallest.ts'
import { given } from '../../engine/plan/defaults.ts'
import { difference } from './differences.ts'
import type { Case, CheckDifference } from './differences.ts'
import type { LockCheck, LockTask } from './lock-task.ts'
import { hasOlderExamination } from './since-record.ts'
import type { EndingName } from '../../engine/endings/endings.ts'
import type { FailingRun } from '../../explain/diagnosis/failing-run.ts'
import { differenceOfNew } from './named-differences.ts'
import type { EndingCase } from './named-differences.ts'

/** What a record keeps of an examination. */
export const examinationToRecord = ({ accepts }: AnyAlgorithm, examined: Examined) => ({
  brokenRules: [...keysOf(examined)],
  examination: EXAMINATION_EDITION,
  ...given({
    searchedRank: examined.search?.completeRank,
    place: examined.place,
    profile: examined.profile,
    accepts: accepts && [...accepts],
  }),
})

/** Whether the record is older than the examination, and the lock is not known to have changed. */
export const isOnlyLocksimNew = ({
  record,
  sinceRecord,
}: Pick<LockTask, 'record' | 'sinceRecord'>): boolean =>
  record !== undefined && hasOlderExamination(record) && (sinceRecord?.edits?.length ?? 0) === 0

/** The note that takes the place of a difference for such a record. */
export const asNote = ({ message }: Pick<CheckDifference, 'message'>): string =>
  `locksim finds more now: ${message}`

/** Whether a record cannot tell if its lock has changed. A broken rule then cannot fail the check. */
export const lacksDigests = (task: LockTask): boolean =>
  isOnlyLocksimNew(task) && task.sinceRecord !== undefined && task.sinceRecord.edits === undefined

/** Defects that random runs did not report, or not always, before this edition. */
const NEWLY_JUDGED: readonly EndingName[] = [
  'work-hangs',
  'runs-twice',
  'ends-process',
  'never-returns',
]

/** Those of them that an unchanged lock has, and its older record lacks. They are only notes. */
export const newlyJudged = (task: LockTask, endings: readonly EndingCase[]) =>
  isOnlyLocksimNew(task) && !lacksDigests(task)
    ? endings.filter(
        ({ name }) => NEWLY_JUDGED.includes(name) && task.record?.endings?.includes(name) !== true,
      )
    : []

/** The first edition in which an accusation of real code needs harm to a client. */
const NEEDS_HARM_SINCE = 3

/** The note for unchanged real code whose older record rests on a guess about the holder. */
export const guessNote = (
  { holderBy }: AnyAlgorithm,
  { record, sinceRecord }: LockTask,
  { guarantee, recorded, now, files }: Case,
): string | undefined => {
  const isOlder = (record?.examination ?? 1) < NEEDS_HARM_SINCE && sinceRecord?.edits?.length === 0
  const isGuessed =
    holderBy !== undefined && (guarantee === 'ownership' || guarantee === 'exclusion/service')
  const showsLess =
    (now !== recorded && now !== 'violated') ||
    files.some(({ recheck }) => recheck.outcome !== 'still broken')
  return isOlder && isGuessed && showsLess
    ? `${guarantee} is ${now}, and its record is outdated: a violation now needs harm to a client that has the lock`
    : undefined
}

const NEEDS_UPDATE =
  'the record has no digests of the code, so a broken rule is only a note until --update'

const explainFixedRun = (algorithm: AnyAlgorithm, failure: FailingRun) =>
  explainViolation(algorithm, failure, { source: { seed: 0 } }, () => undefined)

/** A guarantee that only a fixed run violates has not held. An older record cannot know that. */
export const withFixedViolation = (
  algorithm: AnyAlgorithm,
  task: LockTask,
  one: Case,
  { defects, limits }: Examined,
): Case => {
  const fixed = [...defects, ...limits].find(
    ({ guarantee, ending }) => guarantee === explainedBy(one.guarantee) && ending !== 'long-work',
  )
  const { record, update } = task
  const isKnown = one.recorded === 'violated' || !isOnlyLocksimNew(task)
  const isCompared = update || (record?.brokenRules !== undefined && isKnown)
  if (fixed === undefined || one.now === 'violated' || !isCompared) return one
  // Its times fit only this version of the lock, so it is not saved.
  return {
    ...one,
    now: 'violated',
    smallest: update ? undefined : () => explainFixedRun(algorithm, fixed),
  }
}

/** What the fixed runs show and the record does not. */
export const compareExamination = (
  algorithm: AnyAlgorithm,
  task: LockTask,
  examined: Examined,
): Pick<LockCheck, 'differences' | 'notes'> => {
  const { record } = task
  const { brokenRules, endings = [], profile } = record ?? {}
  // An older record has only the names of its defects.
  const known =
    brokenRules ??
    examined.defects.flatMap(({ key = [], ending }) =>
      ending && endings.includes(ending) ? key : [],
    )
  // While nobody could take over the lock, a lease that was not renewed did no harm.
  const added = defectsBeyond(examined, known).filter(
    ({ ending }) => ending !== 'not-renewed' || profile?.afterCrashMs !== null,
  )
  const defects = added.map((one) =>
    differenceOfNew(algorithm, one, explainFixedRun(algorithm, one)),
  )
  if (isOnlyLocksimNew(task)) {
    return {
      differences: [],
      notes: [...(lacksDigests(task) ? [NEEDS_UPDATE] : []), ...defects.map(asNote)],
    }
  }
  const changes = [
    ...placeChanges(record?.place, examined.place),
    ...profileChanges(profile, examined.profile),
  ]
  const gone = (brokenRules ?? []).filter((key) => !isCovered(key, keysOf(examined)))
  return {
    differences: [
      ...defects,
      ...changes.flatMap(({ weight, text }) =>
        weight === 'note' ? [] : difference('changed', undefined, text),
      ),
    ],
    notes: [
      ...changes.flatMap(({ weight, text }) => (weight === 'note' ? text : [])),
      ...(record === undefined ? [] : newlyAccepted(record.accepts, algorithm.accepts)),
      ...(gone.length === 0 ? [] : [`no longer broken: ${gone.join('; ')}`]),
    ],
  }
}
