/** Finds what the store could have done against two jobs that overlap. */

import { assignmentsOf, columnsIn, conditionOf, isRelative } from './accesses.ts'
import type { Access } from './accesses.ts'
import { isLike, pairsOf, touches } from './failed-jobs.ts'
import type { FailedJobs, TracedJob } from './failed-jobs.ts'
import { isHeldAt } from './held-locks.ts'
import { JOB_REPAIRS } from './job-repairs.ts'
import { staleReadsIn } from './stale-reads.ts'
import type { StaleRead } from './stale-reads.ts'

const VERSION = /version|token|fenc|revision|epoch/i

/** Whether a statement may check already that its row is unchanged. */
const isGuarded = (write: Access): boolean =>
  columnsIn(conditionOf(write)).some(
    (column) => VERSION.test(column) || columnsIn(assignmentsOf(write)).includes(column),
  )

/** The column in `SET fence = 2 WHERE fence <= 2`. */
const tokenColumnOf = (write: Access): string | undefined =>
  /\b(\w+) ?= ?(\d+)\b.*\n.*\b\1 ?<=? ?\2\b/.exec(
    `${assignmentsOf(write)}\n${conditionOf(write)}`,
  )?.[1]

const sends = ({ requests }: TracedJob, pattern: RegExp): boolean =>
  requests.some(({ text }) => pattern.test(text))

/** The columns by which both jobs have looked for a row before they inserted it. None unless one such row is too many for the second. */
const soughtColumns = ({ read, write, other, missed }: StaleRead, { calm }: FailedJobs) => {
  const condition = conditionOf(read)
  const isLookup =
    [write, missed].every(({ verb, target }) => verb === 'INSERT' && target === read.target) &&
    read.result === 'nothing' &&
    other.data.some(({ text }) => text === read.text) &&
    !/[<>!&]|\w\(|\b(?:or|between|overlaps|i?like|select)\b/i.test(
      condition.replaceAll(/'[^']*'/g, ''),
    )
  const inserting = calm.filter(
    ({ data, writes }) => data.some(({ text }) => text === read.text) && writes.some(isLike(write)),
  )
  const isCount = /\b(?:sum|max|min)\(/i.test(read.text) || inserting.length > 1
  return isLookup && !isCount ? columnsIn(condition) : []
}

function* guardInSql(stale: StaleRead, failed: FailedJobs) {
  const { job, read, write, missed } = stale
  const { target, name } = write
  const columns = soughtColumns(stale, failed)
  const token = tokenColumnOf(write)
  const isFirstWrite = job.writes.find((one) => touches(one, write)) === write
  const isSameRow =
    write.verb === 'UPDATE' && missed.name === name && conditionOf(missed) === conditionOf(write)
  const lock = job.locks.findLast(
    (one) => one.kind === 'transaction' && isHeldAt(one, write.askedMs),
  )
  if (lock !== undefined && lock.untilMs !== write.endedMs && failed.ending !== 'race')
    yield JOB_REPAIRS.ownConnection(name, lock.name)
  else if (columns.length > 0) yield JOB_REPAIRS.uniqueIndex(target, columns.join(', '))
  else if (token !== undefined && touches(read, write)) {
    if (isFirstWrite) yield JOB_REPAIRS.tokenWithRead(target, token)
  } else if (!isSameRow) {
    if (!isGuarded(write) && !sends(job, /advisory_xact_lock|serializable/i))
      yield JOB_REPAIRS.lockInDatabase(missed.target, name)
  } else if (!job.writes.some((one) => one.name === name && isGuarded(one))) {
    if (failed.ending !== 'race') yield JOB_REPAIRS.checkVersion(name)
    else if (!/ for .*update/i.test(read.text)) yield JOB_REPAIRS.lockRow(target)
  }
}

export function* unguardedWrite(failed: FailedJobs) {
  for (const stale of staleReadsIn(failed)) {
    const { job, read, write } = stale
    // No check in a database takes back what the job has done elsewhere since its read.
    const hasActed = job.writes.some(
      (one) =>
        one.store !== write.store &&
        failed.isChecked(one) &&
        one.askedMs > read.doneMs &&
        one.askedMs < write.askedMs,
    )
    if (read.store !== write.store || (hasActed && failed.ending !== 'race')) continue
    if (write.store === 'sql') yield* guardInSql(stale, failed)
    else if (write.store === 'redis' && write.verb !== 'EVAL' && !sends(job, /^WATCH /))
      yield JOB_REPAIRS.decideInScript(read.name, write.name)
  }
}

/** What a write replaces, unless it adds to it or may check a version. */
const replacedBy = (write: Access): string | undefined => {
  const { verb, name, isConditional = false } = write
  if (verb === 'UPDATE')
    return isRelative(write) || isGuarded(write) ? undefined : name + conditionOf(write)
  return /^(?:PUT|SET|SETEX)$/.test(verb) && !isConditional ? name : undefined
}

/** A job copies data from elsewhere, and its write comes after that of a job which has read later. */
export function* overtakenWrite({ jobs, isChecked }: FailedJobs) {
  const sourceOf = ({ data }: TracedJob, write: Access) =>
    data.findLast((one) => one.doneMs < write.askedMs)
  for (const [job, other] of pairsOf(jobs)) {
    for (const write of job.writes.filter((one) => isChecked(one) && replacedBy(one))) {
      const newer = other.writes.find((one) => replacedBy(one) === replacedBy(write))
      const isBasedOnItself = job.data.some((one) => !one.isWrite && touches(one, write))
      if (newer === undefined || newer.doneMs >= write.doneMs || isBasedOnItself) continue
      if (newer.text === write.text && newer.content === write.content) continue
      if ((sourceOf(job, write)?.doneMs ?? Infinity) >= (sourceOf(other, newer)?.doneMs ?? 0))
        continue
      const { store, name, target, text, content = '' } = write
      const receiver = { sql: 'its WHERE', redis: 'a script', http: target }[store]
      yield JOB_REPAIRS[VERSION.test(text + content) ? 'compareVersion' : 'refuseOlder'](
        name,
        receiver,
      )
    }
  }
}

/** The invariant is only about a host, and a job has come between the beginning and the end of another's use of it. */
export function* overlapAtHost({ jobs, ending, isChecked }: FailedJobs) {
  if (ending === 'race' || ending === 'interrupted') return
  for (const [job, other] of pairsOf(jobs)) {
    const uses = job.data.filter(isChecked)
    const [first, last] = [uses[0], uses.at(-1)]
    if (!first || !last || first === job.requests[0]) continue
    const isBetween = (one: Access): boolean =>
      touches(one, first) && first.doneMs <= one.doneMs && one.doneMs < last.doneMs
    if (uses.every((one) => one.store === 'http' && one.isWrite) && other.writes.some(isBetween))
      yield JOB_REPAIRS.acceptOverlap(first.target, ending)
  }
}
