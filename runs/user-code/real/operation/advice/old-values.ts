/** Finds statements that got or compared other values than their code expects: an old snapshot, a replica, a rounded time. */

import { conditionOf } from './accesses.ts'
import type { Access } from './accesses.ts'
import { pairsOf, touches } from './failed-jobs.ts'
import type { FailedJobs } from './failed-jobs.ts'
import { lockNamesOf } from './held-locks.ts'
import { JOB_REPAIRS } from './job-repairs.ts'

/** Only equalities, so that a unique index says the same. */
const UNLESS_EQUAL =
  /\bwhere not exists ?\( ?select [^()]*from (\w+)(?: as)?(?: \w+)? where (?:\w+ ?= ?[\w':.-]+(?: and )?)+ ?\)(?: returning .*)?$/i

/** The tables that a statement reads without checking their rows again when it locks. */
const uncheckedBy = ({ text, targets, target }: Access): readonly string[] => {
  if (!/ for (?:no key )?update/i.test(text))
    return /advisory/i.test(text) ? targets : targets.slice(1)
  return targets.filter((name) => name !== target || /^insert|\) insert /i.test(text))
}

/** Another job has committed after the snapshot of a statement, which has gone on to lock or write. */
export function* oldSnapshot({ jobs, ending, isChecked }: FailedJobs) {
  for (const [job, other] of ending === 'race' ? pairsOf(jobs) : []) {
    for (const one of job.data.filter(
      ({ store, result }) => store === 'sql' && result === 'done',
    )) {
      const missed = other.writes.find(
        (write) =>
          write.store === 'sql' &&
          isChecked(write) &&
          uncheckedBy(one).includes(write.target) &&
          write.arrivedMs <= one.doneMs &&
          write.endedMs > one.arrivedMs,
      )
      if (missed === undefined || !job.writes.some(({ askedMs }) => askedMs >= one.askedMs))
        continue
      const [lock] = lockNamesOf(one)
      if (lock !== undefined) {
        const readsAgain = job.data.some(
          (later) => !later.isWrite && later.askedMs > one.doneMs && touches(later, missed),
        )
        if (missed.endedMs <= one.doneMs && !readsAgain)
          yield JOB_REPAIRS.lockThenRead(missed.target)
      } else if (!one.hasWritten || job.locks.length > 0) continue
      else if (
        one.verb === 'INSERT' &&
        UNLESS_EQUAL.exec(one.text.replaceAll(/'[^']*'/g, "''"))?.[1] === one.target
      )
        yield JOB_REPAIRS.insertOnConflict(one.target)
      else yield JOB_REPAIRS.lockBeforeSubquery(one.name, missed.target)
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
