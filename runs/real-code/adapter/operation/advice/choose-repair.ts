/** Chooses the repair for a failed run of an operation: that of the first mistake which its requests show. */

import type { OperationFailure } from '#algorithms'
import type { Repair } from '../../../../engine/endings/endings.ts'
import { abortedByDeadlock } from './deadlocks.ts'
import { failedJobsOf } from './failed-jobs.ts'
import type { FailedJobs, Finder } from './failed-jobs.ts'
import { eitherOrUnknown, GENERAL_REPAIRS, JOB_REPAIRS } from './job-repairs.ts'
import { lockedNothing, misusedLock } from './misused-locks.ts'
import {
  lostMicroseconds,
  oldSnapshot,
  sameTime,
  sameTimeInData,
  staleReplica,
} from './old-values.ts'
import { STUCK } from './stuck-jobs.ts'
import { abandonedClaim, neverFinished } from './unfinished-work.ts'
import { overlapAtHost, overtakenWrite, unguardedWrite } from './unguarded-writes.ts'
import {
  halfDone,
  ignoredInnerError,
  ignoredResult,
  repeatedAfterLock,
  repeatedByNextJob,
  repeatedInJob,
  unawaited,
  wronglyUndone,
} from './unusual-writes.ts'

function* noOverlap({ jobs, ending }: FailedJobs) {
  const isSerial = jobs.every(({ ended, requests }, index) => {
    const nextMs = jobs[index + 1]?.began.atMs ?? Infinity
    return ended && ended.atMs <= nextMs && requests.every(({ doneMs }) => doneMs <= nextMs)
  })
  if (ending === 'race' && isSerial) yield JOB_REPAIRS.noOverlap()
}

/** A cause comes before what follows from it: work that is not awaited also runs outside of its lock, and then relies on an old read. */
const WRONG_DATA: readonly Finder[] = [
  ignoredInnerError,
  lostMicroseconds,
  staleReplica,
  sameTimeInData,
  repeatedAfterLock,
  noOverlap,
  unawaited,
  abortedByDeadlock,
  lockedNothing,
  misusedLock,
  oldSnapshot,
  repeatedInJob,
  wronglyUndone,
  repeatedByNextJob,
  abandonedClaim,
  ignoredResult,
  overtakenWrite,
  unguardedWrite,
  halfDone,
  neverFinished,
  overlapAtHost,
  sameTime,
]

export const chooseJobRepair = (failure: OperationFailure): Repair => {
  const { isStuck, forgetsUnknown, ending } = failure
  const isDoubted =
    forgetsUnknown ||
    (!isStuck && failure.events.some((one) => one.kind === 'data-checked' && one.dependsOnUnknown))
  const failed = failedJobsOf(failure)
  for (const find of isStuck ? [abortedByDeadlock, ...STUCK] : WRONG_DATA) {
    const [repair] = find(failed)
    if (repair !== undefined) return isDoubted ? eitherOrUnknown(repair) : repair
  }
  if (isDoubted) return JOB_REPAIRS.allowUnknown()
  if (isStuck) return GENERAL_REPAIRS.stuck
  return GENERAL_REPAIRS[ending === 'race' || ending === 'interrupted' ? ending : 'lockLost']
}
