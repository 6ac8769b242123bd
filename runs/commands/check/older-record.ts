/** Decides, for locks and operations alike, which differences an update of locksim has caused. They are notes, and do not fail the check. */

import { isRegression } from '../../engine/endings/endings.ts'
import type { FailingRun } from '../../explain/diagnosis/failing-run.ts'
import { isCovered } from '../../explain/diagnosis/defect-keys.ts'
import type { Examined } from '../../explain/examine/examined.ts'
import type { LockRecord } from '../../files/record-file.ts'
import type { CheckDifference } from './differences.ts'
import type { LockTask } from './lock-task.ts'
import { hasOlderExamination } from './since-record.ts'

/** Whether the systematic runs can find more than those of the record, and the lock is not known to have changed. */
export const hasNewFixedRuns = ({ record, sinceRecord }: LockTask): boolean =>
  record !== undefined && hasOlderExamination(record) && (sinceRecord?.edits?.length ?? 0) === 0

/** Whether such a record cannot tell if its lock has changed. Only what the systematic runs find is then a note. */
export const lacksDigests = (task: LockTask): boolean =>
  hasNewFixedRuns(task) && task.sinceRecord !== undefined && task.sinceRecord.edits === undefined

export const findsMoreNote = ({ message }: Pick<CheckDifference, 'message'>): string =>
  `locksim finds more now: ${message}`

/** Whether a record has this failure of a systematic run. */
export const isRecorded = (record: LockRecord, { guarantee, ending, key }: FailingRun): boolean => {
  const { failures, brokenRules = [], guarantees, endings } = record
  if (failures !== undefined)
    return failures.some((one) => one.guarantee === guarantee && one.ending === ending)
  if (key !== undefined) return isCovered(key, brokenRules)
  const isNamed = !isRegression(ending) || endings?.some((name) => name === ending) !== false
  return ending === 'long-work' || (guarantees[guarantee] === 'violated' && isNamed)
}

/** For unchanged code with the record of an older locksim. */
const comesFromUpdate = (
  task: LockTask,
  { defects, limits }: Examined,
  { kind, ending }: CheckDifference,
): boolean => {
  const { record, sinceRecord, hasOnlyOtherRuns } = task
  // A run that fails has no verdict. The cause may be on this machine, such as a missing `.env`.
  if (kind === 'fails' || record === undefined) return false
  if (sinceRecord?.isSameRequest === true) return true
  // Another seed or effort is there to find further violations, so only those count.
  if (kind !== 'broken') return hasOnlyOtherRuns
  return (
    hasNewFixedRuns(task) &&
    [...defects, ...limits].some((one) => one.ending === ending && !isRecorded(record, one))
  )
}

const noteOf = (one: CheckDifference): string =>
  one.kind === 'broken' ? findsMoreNote(one) : `locksim has changed: ${one.message}`

/**
 * Those of the differences that the update has caused, and the notes that take their place.
 *
 * @param noun what the user calls the code
 */
export const excuseByUpdate = (
  task: LockTask,
  examined: Examined,
  all: readonly CheckDifference[],
  noun: string,
) => {
  const { sinceRecord: since, update } = task
  const isUnchanged = since?.isOlder === true && since.edits?.length === 0 && !update
  const differences = isUnchanged ? all.filter((one) => comesFromUpdate(task, examined, one)) : []
  const reason = `your ${noun} is unchanged, and an older locksim wrote its record, so these differences do not fail the check`
  return {
    differences,
    notes: differences.length === 0 ? [] : [reason, ...new Set(differences.map(noteOf))],
  }
}
