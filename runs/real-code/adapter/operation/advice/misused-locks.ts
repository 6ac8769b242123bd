/** Finds out how two jobs have misused their locks in a run in which nothing failed. */

import { inMs } from '#checkers'
import type { Access } from './accesses.ts'
import { isRelative } from './accesses.ts'
import { isLike } from './failed-jobs.ts'
import type { FailedJobs, TracedJob } from './failed-jobs.ts'
import { isHeldAt } from './held-locks.ts'
import type { HeldLock } from './held-locks.ts'
import { JOB_REPAIRS } from './job-repairs.ts'
import { snapshotMsOf, staleReadsIn } from './stale-reads.ts'
import type { StaleRead } from './stale-reads.ts'

const locksAt = ({ locks }: TracedJob, atMs: number): readonly HeldLock[] =>
  locks.filter((lock) => isHeldAt(lock, atMs))

/** The servers of a quorum and their clocks differ by less. */
const TTL_SLACK_MS = 10

function* endsTooEarly(job: TracedJob, write: Access) {
  const lock = job.locks.findLast(({ taken }) => taken.doneMs <= write.askedMs)
  if (lock === undefined || locksAt(job, write.endedMs).some(({ name }) => name === lock.name))
    return
  const { name, kind, taken, untilMs, isReleased, ttlMs } = lock
  if (kind === 'transaction' && !taken.isInTransaction) yield JOB_REPAIRS.beginFirst(name)
  else if (isReleased && untilMs < write.doneMs) yield JOB_REPAIRS.writeInside(write.name, name)
  else if (isReleased && write.store === 'sql') yield JOB_REPAIRS.commitFirst(name)
  // A lease that has lasted longer was renewed.
  else if (ttlMs !== undefined && Math.abs(untilMs - taken.doneMs - ttlMs) < TTL_SLACK_MS)
    yield JOB_REPAIRS.outlastWork(name, inMs(ttlMs))
}

function* beginsTooLate({ job, read, write, missed }: StaleRead, { name, taken }: HeldLock) {
  const readsAgain = job.data
    .filter(isLike(read))
    .some(({ askedMs }) => askedMs > taken.doneMs && askedMs < write.askedMs)
  if (read.doneMs < taken.doneMs) {
    if (!readsAgain) yield JOB_REPAIRS.readInside(missed.target, name)
  } else if (snapshotMsOf(job, read) < taken.doneMs) yield JOB_REPAIRS.freshSnapshot(name)
}

export function* misusedLock(failed: FailedJobs) {
  for (const stale of failed.ending === 'race' ? staleReadsIn(failed) : []) {
    const { job, write, other, missed } = stale
    const shared = job.locks.filter(({ name }) => other.locks.some((one) => one.name === name))
    if (shared.length > 0) {
      yield* endsTooEarly(other, missed)
      yield* endsTooEarly(job, write)
      for (const lock of shared.filter((one) => isHeldAt(one, write.doneMs)))
        yield* beginsTooLate(stale, lock)
      continue
    }
    const [[own], [theirs]] = [locksAt(job, write.doneMs), locksAt(other, missed.doneMs)]
    if (own && theirs) yield JOB_REPAIRS.sameLock(missed.target, own.name, theirs.name)
    else if (own) yield JOB_REPAIRS.lockEverywhere(missed.name, own.name)
    else if (theirs) yield JOB_REPAIRS.lockEverywhere(write.name, theirs.name)
  }
}

/** Two jobs have tried to lock the same missing row, and then the upsert of one has replaced that of the other. */
export function* lockedNothing({ jobs, isChecked }: FailedJobs) {
  const attempts = jobs.flatMap(
    ({ data, writes }) =>
      data.find(
        (one) =>
          one.result === 'nothing' &&
          one.isInTransaction &&
          / for (?:no key )?update$/i.test(one.text) &&
          writes.some(
            (write) =>
              write.target === one.target &&
              isChecked(write) &&
              / do update /i.test(write.text) &&
              !isRelative(write),
          ),
      ) ?? [],
  )
  for (const one of attempts)
    if (attempts.some((other) => other !== one && other.text === one.text))
      yield JOB_REPAIRS.createRowFirst(one.target)
}
