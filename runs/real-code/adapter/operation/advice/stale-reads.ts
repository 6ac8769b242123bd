/** Finds where a job wrote after a read that another job had outdated. */

import type { Access } from './accesses.ts'
import { pairsOf, touches } from './failed-jobs.ts'
import type { FailedJobs, TracedJob } from './failed-jobs.ts'

export interface StaleRead {
  readonly job: TracedJob
  readonly read: Access
  readonly write: Access
  readonly other: TracedJob
  /** The write of the other job that the read has not seen. */
  readonly missed: Access
}

/** The time of the data that a read sees. Under REPEATABLE READ it is that of the first query of its transaction. */
export const snapshotMsOf = ({ requests }: TracedJob, read: Access): number => {
  const together = requests.filter((one) => one.isInTransaction && one.endedMs === read.endedMs)
  const first = together.find(({ verb, isWrite }) => isWrite || verb === 'SELECT')
  const isRepeatable = together.some(({ text }) => /level repeatable read/i.test(text))
  return first !== undefined && isRepeatable ? first.askedMs : read.doneMs
}

const isRead = ({ isWrite, verb, result }: Access): boolean =>
  !isWrite && verb !== 'WATCH' && result !== 'error'

/** Those that are closest to the data of the invariant. Rows are not told apart. */
export const staleReadsIn = ({ jobs, isChecked }: FailedJobs): readonly StaleRead[] => {
  const found = pairsOf(jobs).flatMap(([job, other]) => {
    const reads = job.data.filter(isRead)
    return other.writes.flatMap((missed) => {
      const stale = reads.filter(
        (one) => touches(one, missed) && snapshotMsOf(job, one) < missed.endedMs,
      )
      return job.writes.flatMap((write) => {
        const read = stale.findLast(({ doneMs }) => doneMs < write.askedMs)
        return read && missed.doneMs <= write.doneMs ? { job, read, write, other, missed } : []
      })
    })
  })
  const isJudged = ({ write, missed }: StaleRead) => isChecked(write) || isChecked(missed)
  const preferences: readonly ((one: StaleRead) => boolean)[] = [
    (one) => isJudged(one) && touches(one.read, one.write),
    (one) => isJudged(one) && one.read.store === one.write.store,
    // Such data may decide who does the work, as the slots of a semaphore do.
    ({ job, read, write }) =>
      touches(read, write) &&
      job.writes.some((one) => isChecked(one) && one.askedMs > write.doneMs),
    isJudged,
  ]
  return preferences.map((fits) => found.filter(fits)).find(({ length }) => length > 0) ?? []
}
