/** Finds statements that got or compared other values than their code expects: an old snapshot, a replica, a rounded time. */

import { conditionOf, writesInWith } from './accesses.ts'
import type { Access } from './accesses.ts'
import { pairsOf, touches } from './failed-jobs.ts'
import type { FailedJobs, TracedJob } from './failed-jobs.ts'
import { lockNamesOf } from './held-locks.ts'
import { JOB_REPAIRS } from './job-repairs.ts'

/** Only equalities, so that a unique index says the same. */
const UNLESS_EQUAL =
  /\bwhere not exists ?\( ?select [^()]*from (\w+)(?: as)?(?: \w+)? where (?:\w+ ?= ?[\w':.-]+(?: and )?)+ ?\)(?: returning .*)?$/i

const mayHaveWritten = (one: Access): boolean =>
  one.store === 'sql' && (one.hasWritten || writesInWith(one))

/** The tables that a statement reads, without the one whose changed rows FOR UPDATE checks again. */
const uncheckedBy = (
  { text, targets, isWrite, target, verb }: Access,
  missed: Access,
): readonly string[] => {
  // The table of DELETE FROM is listed twice.
  const read = targets.slice(isWrite ? (verb === 'DELETE' ? 2 : 1) : 0)
  const isRechecked = / for (?:no key )?update/i.test(text) && missed.verb !== 'INSERT'
  return isRechecked ? read.filter((_name, at) => at !== read.indexOf(target)) : read
}

function* repairsOfSnapshot(job: TracedJob, one: Access, missed: Access) {
  const { name, target, text, doneMs, isWrite } = one
  const [lock] = lockNamesOf(one)
  const readsAgain = job.data.some(
    (later) => !later.isWrite && later.askedMs > doneMs && touches(later, missed),
  )
  // If the other job has changed the table of the locked row, the next job may lock another row.
  const isSameLock =
    lock !== undefined && (lock.startsWith('advisory') || (!isWrite && missed.target !== target))
  if (isSameLock) {
    if (missed.endedMs <= doneMs && (isWrite || !readsAgain))
      yield JOB_REPAIRS.lockThenRead(missed.target)
  } else if (job.locks.some(({ taken }) => taken !== one)) return
  else if (
    one.verb === 'INSERT' &&
    UNLESS_EQUAL.exec(text.replaceAll(/'[^']*'/g, "''"))?.[1] === target
  )
    yield JOB_REPAIRS.insertOnConflict(target)
  else if (isWrite || lock !== undefined) yield JOB_REPAIRS.lockBeforeSubquery(name, missed.target)
}

/** Another job has committed after the snapshot of a statement, which has gone on to lock or write. */
export function* oldSnapshot({ jobs, ending, isChecked }: FailedJobs) {
  for (const [job, other] of ending === 'race' ? pairsOf(jobs) : []) {
    const lastWriteMs = job.data.findLast(mayHaveWritten)?.askedMs ?? -1
    for (const one of job.data) {
      const hasActed = one.isWrite
        ? mayHaveWritten(one)
        : one.store === 'sql' && one.result === 'done'
      const missed = other.data
        .filter((write) => mayHaveWritten(write) && isChecked(write))
        .filter((write) => write.arrivedMs <= one.doneMs && write.endedMs > one.arrivedMs)
        .find((write) => uncheckedBy(one, write).includes(write.target))
      if (hasActed && missed && one.askedMs <= lastWriteMs)
        yield* repairsOfSnapshot(job, one, missed)
    }
  }
}

/** A replica has answered while it lacked a commit. */
export function* staleReplica({ jobs, lags }: FailedJobs) {
  const writes = jobs.flatMap((job) => job.writes)
  for (const read of jobs.flatMap(({ data }) => data)) {
    const lag = lags.find(
      ({ node, fromMs, toMs }) =>
        node === read.server && fromMs <= read.doneMs && read.doneMs <= toMs,
    )
    const missed =
      lag &&
      writes.find(
        (one) => touches(read, one) && lag.fromMs <= one.endedMs && one.endedMs <= read.doneMs,
      )
    if (missed) yield JOB_REPAIRS.readPrimary(missed.target)
  }
}

/** A column that must equal a time in whole ms; and the seconds of that time, which no time zone changes. */
const EQUALS_TIME = /(\w+) ?= ?'\d{4}-\d\d-\d\d[ T]\d\d:\d\d(:\d\d)(?:\.(\d{1,3}))?(?![\d.])/g

/** A statement has found nothing with a time that its job had read, and that a `Date` has cut. */
export function* lostMicroseconds({ jobs }: Pick<FailedJobs, 'jobs'>) {
  for (const { requests } of jobs) {
    const cells = requests.flatMap((one) => one.cells ?? [])
    for (const one of requests.filter(({ result }) => result === 'nothing')) {
      for (const [, column = '', seconds, ms = ''] of conditionOf(one).matchAll(EQUALS_TIME)) {
        const finer = new RegExp(`${seconds}\\.${ms.padEnd(3, '0')}\\d`)
        if (cells.some((cell) => finer.test(cell ?? '')))
          yield JOB_REPAIRS.compareExactly(one.name, column)
      }
    }
  }
}
