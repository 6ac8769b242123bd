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

/** Why a job's wait for a position in the log has not kept it from this read, and what to do instead. */
const wrongWaitOf = (
  { requests }: TracedJob,
  read: Access,
  missed: Access,
): readonly [mistake: string, instead: string] | undefined => {
  const before = requests.filter(({ doneMs }) => doneMs <= read.askedMs)
  const waits = before.filter(({ text }) => /pg_last_wal_/i.test(text))
  const here = waits.filter(({ server }) => server === read.server)
  const position = before.findLast(({ text }) => /pg_current_wal_/i.test(text))
  if (waits.length === 0 || position === undefined) return undefined
  if (here.length === 0)
    return [
      `waits for ${waits.at(-1)?.server}, but reads ${missed.target} from ${read.server}, which lags`,
      'wait and read on the same connection',
    ]
  if (missed.hold === read.hold && position.askedMs < missed.endedMs)
    return [
      `gets the LSN before ${missed.name} is committed, so its wait ends too early`,
      'get pg_current_wal_lsn() in a statement of its own after the commit',
    ]
  if (here.every(({ text }) => !/replay_lsn/i.test(text)))
    return [
      'waits until the replica has received its commit, which is not yet visible then',
      'wait for pg_last_wal_replay_lsn()',
    ]
  return [
    `asks for the replica's LSN, but reads ${missed.target} before that has the commit`,
    'compare both as pg_lsn, and read from the primary if the wait ends early',
  ]
}

/** A replica has answered while it lacked a commit. */
export function* staleReplica({ jobs, lags }: FailedJobs) {
  const writes = jobs.flatMap((job) => job.writes)
  for (const [job, read] of jobs.flatMap((one) => one.data.map((each) => [one, each] as const))) {
    const lag = lags.find(
      ({ node, fromMs, toMs }) =>
        node === read.server && fromMs <= read.doneMs && read.doneMs <= toMs,
    )
    const missed =
      lag &&
      writes.find(
        (one) => touches(read, one) && lag.fromMs <= one.endedMs && one.endedMs <= read.doneMs,
      )
    if (!missed) continue
    const mistake = wrongWaitOf(job, read, missed)
    yield mistake ? JOB_REPAIRS.waitForReplay(...mistake) : JOB_REPAIRS.readPrimary(missed.target)
  }
}

/** A job may have handled a key that was taken, so that comes last unless the invariant reads it. */
export function* sameTimeInData(failed: FailedJobs) {
  const { sharedTime, jobs, isChecked } = failed
  const isRead = jobs.some(({ data }) =>
    data.some((one) => one.target === sharedTime?.target && isChecked(one)),
  )
  if (sharedTime?.use !== 'key' || isRead) yield* sameTime(failed)
}

/** Two writes have got the same time. */
export function* sameTime({ sharedTime }: FailedJobs) {
  if (sharedTime === undefined) return
  const { use, unit, target, column } = sharedTime
  if (use === 'key') yield JOB_REPAIRS.randomKey()
  else if (use === 'cursor') yield JOB_REPAIRS.markRows(target, unit, column ?? '')
  else yield JOB_REPAIRS.countVersions(target, unit, column ?? 'its time')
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
