/** Compares the examination of a lock with its record: the profile, and the rules that it breaks. */

import type { AnyAlgorithm } from '#algorithms'
import { newlyAccepted } from '../endings/accepted-limits.ts'
import { endingText } from '../endings/limit-ways.ts'
import { isCovered } from '../examination/defect-keys.ts'
import { defectsBeyond, keysOf } from '../examination/examined.ts'
import type { Examined, ExaminedFailure } from '../examination/examined.ts'
import { profileChanges } from '../examination/profile.ts'
import { explainViolation } from '../explore/smallest.ts'
import { given } from '../plan/defaults.ts'
import { difference } from './differences.ts'
import type { CheckDifference } from './differences.ts'
import type { LockCheck, LockTask } from './lock-task.ts'

/** What a record keeps of an examination. */
export const examinationToRecord = ({ accepts }: AnyAlgorithm, examined: Examined) => ({
  brokenRules: [...keysOf(examined)],
  ...given({ profile: examined.profile, accepts: accepts && [...accepts] }),
})

/** Whether the record is older than the examination, and the lock is not known to have changed. */
export const isOnlyLocksimNew = ({
  record,
  sinceRecord,
}: Pick<LockTask, 'record' | 'sinceRecord'>): boolean =>
  record !== undefined &&
  record.brokenRules === undefined &&
  (sinceRecord?.edits?.length ?? 0) === 0

/** The note that takes the place of a difference for such a record. */
export const asNote = ({ message }: CheckDifference): string => `locksim finds more now: ${message}`

const NEEDS_UPDATE =
  'the record needs --update: it has no digests of the code, so a broken rule cannot fail the check'

const differenceOfDefect = (
  algorithm: AnyAlgorithm,
  { key, ...failure }: ExaminedFailure,
): CheckDifference => {
  const made = explainViolation(algorithm, { ...failure, source: { seed: 0 } }, () => undefined)
  if ('unrepeatable' in made) return difference('fails', undefined, made.unrepeatable)
  const { guarantee, ending: name } = failure
  const what = made.ending && endingText(algorithm, made.ending)
  return difference(
    'broken',
    guarantee,
    `${guarantee} is violated by a new defect, ${name}: ${what} (${key})`,
    made,
  )
}

/** What the fixed runs show and the record does not. */
export const compareExamination = (
  algorithm: AnyAlgorithm,
  task: LockTask,
  examined: Examined,
): Pick<LockCheck, 'differences' | 'notes'> => {
  const { record, sinceRecord } = task
  const { brokenRules, endings = [], profile } = record ?? {}
  // An older record has only the names of its defects.
  const known =
    brokenRules ??
    examined.defects.flatMap(({ key, ending }) => (endings.includes(ending) ? key : []))
  // While nobody could take over the lock, a lease that was not renewed did no harm.
  const added = defectsBeyond(examined, known).filter(
    ({ ending }) => ending !== 'not-renewed' || profile?.afterCrashMs !== null,
  )
  const defects = added.map((one) => differenceOfDefect(algorithm, one))
  if (isOnlyLocksimNew(task)) {
    const lacksDigests = sinceRecord !== undefined && sinceRecord.edits === undefined
    return {
      differences: [],
      notes: [...(lacksDigests ? [NEEDS_UPDATE] : []), ...defects.map(asNote)],
    }
  }
  const changes = profileChanges(profile, examined.profile)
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
