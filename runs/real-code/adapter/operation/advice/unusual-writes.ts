/** Finds writes that were repeated, left out or not awaited, by comparing jobs with those of a run without faults. */

import { isRelative, writesInWith } from './accesses.ts'
import type { Access } from './accesses.ts'
import { isLike, touches } from './failed-jobs.ts'
import type { FailedJobs, TracedJob } from './failed-jobs.ts'
import { JOB_REPAIRS } from './job-repairs.ts'

const ADDS = /incr|decr|push|pop|append|xadd/i
const SKIPS_KNOWN = /sadd|sismember|exists|nx\b/i

/** Whether the second of two such writes changes the data again. */
const addsUp = (first: Access, second: Access): boolean => {
  const { store, verb, content = '', text } = second
  if (store === 'http') return verb === 'POST' || verb === 'PATCH'
  if (verb === 'EVAL') return ADDS.test(content) && !SKIPS_KNOWN.test(content)
  if (store === 'redis') return ADDS.test(verb)
  const isInsert = verb === 'INSERT' && !/ do update /i.test(text)
  return isInsert || isRelative(second) || (first.isReplyLost && first.text !== text)
}

function* adviseRepeated([first, second]: readonly Access[]) {
  if (first === undefined || second === undefined || !addsUp(first, second)) return
  const { store, name, idempotencyKey } = second
  if (store === 'redis') yield JOB_REPAIRS.onceInRedis(name)
  else if (store === 'sql') yield JOB_REPAIRS.onceInSql(name)
  else if (idempotencyKey === undefined) yield JOB_REPAIRS.sendKey(name)
  else if (idempotencyKey !== first.idempotencyKey) yield JOB_REPAIRS.keepKey(name)
}

/** A job has sent a write again, for lack of a reply. */
export function* repeatedInJob({ jobs, calm, isChecked }: FailedJobs) {
  for (const { writes, requests } of jobs) {
    for (const write of writes.filter(isChecked)) {
      const alike = writes.filter(isLike(write))
      const again = alike[alike.indexOf(write) + 1]
      const isUsual = calm.some((job) => job.writes.filter(isLike(write)).length >= alike.length)
      if (again === undefined || isUsual) continue
      const between = requests.slice(0, requests.indexOf(again))
      if (between.some((one) => one.isReplyLost || one.doneMs > again.askedMs))
        yield* adviseRepeated([write, again])
    }
  }
}

const allWritesOf = (jobs: readonly TracedJob[], recovery: FailedJobs['recovery']) => [
  ...jobs.flatMap(({ writes }) => writes),
  ...(recovery?.requests.filter(({ hasWritten }) => hasWritten) ?? []),
]

/** Two jobs, or a job and the recovery, have made the same HTTP write, which one makes without faults. */
export function* repeatedByNextJob({ jobs, calm, recovery, calmRecovery, isChecked }: FailedJobs) {
  const [all, usual] = [allWritesOf(jobs, recovery), allWritesOf(calm, calmRecovery)]
  for (const write of all.filter((one) => one.store === 'http' && isChecked(one))) {
    const isSame = ({ text, content }: Access) => text === write.text && content === write.content
    if (usual.filter(isSame).length === 1) yield* adviseRepeated(all.filter(isSame))
  }
}

/** The data go wrong as soon as a second job repeats a write, after the lock of the first has ended. */
export function* repeatedAfterLock({ jobs, ending, isChecked }: FailedJobs) {
  const writers = jobs.filter(({ writes }) => writes.some(isChecked))
  const [first, second] = writers
  if (ending !== 'race' || first === undefined || second === undefined || writers.length > 2) return
  const lock = first.locks.find(({ name, untilMs }) =>
    second.locks.some((one) => one.name === name && untilMs <= one.taken.doneMs),
  )
  if (lock === undefined || first.writes.some(({ endedMs }) => endedMs > lock.untilMs)) return
  for (const again of second.writes.filter(isChecked)) {
    const write = first.writes.find(isLike(again))
    // A job that reads what the first has written looks for the result already.
    const looks = second.data.some(
      (one) =>
        !one.isWrite &&
        one.askedMs < again.askedMs &&
        first.writes.some((done) => touches(one, done)),
    )
    if (write === undefined || looks || !addsUp(write, again)) continue
    if (lock.kind !== 'key') yield JOB_REPAIRS.recordResult(again.name, lock.name)
    else
      yield JOB_REPAIRS.keepGuard(
        again.name,
        lock.name,
        lock.isReleased ? 'was deleted' : 'has expired',
      )
  }
}

const haveReturned = (jobs: readonly TracedJob[]) =>
  jobs.filter(({ ended }) => ended?.outcome === 'ok')

/** Without faults, so that a request which its job has given up does not count. */
export function* unawaited({ calm, isChecked }: FailedJobs) {
  for (const { writes, ended } of haveReturned(calm))
    for (const write of writes.filter(isChecked))
      if (write.doneMs > (ended?.atMs ?? 0)) yield JOB_REPAIRS.awaitWork(write.name)
}

/** A write had no effect, and its job has gone on like one in which it had: with no retry, and with the same writes or value. */
export function* ignoredResult({ jobs, calm, isChecked }: FailedJobs) {
  const attemptsOf = ({ data }: TracedJob) => data.filter((one) => one.isWrite && isChecked(one))
  const namesOf = (job: TracedJob) =>
    attemptsOf(job)
      .map(({ name }) => name)
      .join()
  for (const job of haveReturned(jobs)) {
    const attempts = attemptsOf(job)
    const alike = haveReturned(calm).filter((usual) => namesOf(usual) === namesOf(job))
    for (const [index, write] of attempts.entries()) {
      const writesOn = attempts.slice(index).some(({ hasWritten }) => hasWritten)
      const isAsUsual = alike.some(
        (usual) =>
          attemptsOf(usual)[index]?.hasWritten &&
          (writesOn || usual.ended?.text === job.ended?.text),
      )
      if (write.result === 'done' || !isAsUsual) continue
      if (write.result === 'error') yield JOB_REPAIRS.reportError(write.name)
      // A job may rightly go on after an INSERT or a DELETE that was not needed.
      else if (write.verb === 'UPDATE' && !writesInWith(write))
        yield JOB_REPAIRS.checkCount(write.name)
    }
  }
}

/** A job has taken a lost reply for a failure, and has made a write that it otherwise never makes. */
export function* wronglyUndone({ jobs, calm, isChecked }: FailedJobs) {
  const isUnusual = (write: Access) => !calm.some(({ data }) => data.some(isLike(write)))
  for (const { writes } of jobs) {
    const index = writes.findIndex(({ isReplyLost }) => isReplyLost)
    const [lost, next] = [writes[index], writes[index + 1]]
    if (lost && next && lost.endedMs < next.askedMs && isChecked(next) && isUnusual(next))
      yield JOB_REPAIRS.askBeforeUndo(lost.name, next.name)
  }
}

/** A job has stopped between two of its usual writes. */
export function* halfDone({ jobs, calm, recovery, ending, isChecked }: FailedJobs) {
  for (const [index, { writes, ended }] of ending === 'interrupted' ? jobs.entries() : []) {
    const usual = calm[index]?.writes ?? []
    const isBeginning = writes.every((one, position) => one.shape === usual[position]?.shape)
    const done = writes.findLast(isChecked) ?? writes.at(-1)
    if (ended?.outcome === 'ok' || !isBeginning || done === undefined) continue
    const rest = usual.slice(writes.length).filter((one) => isChecked(one) || isChecked(done))
    const elsewhere = rest.find((one) => one.store !== done.store && isChecked(one))
    const missing = elsewhere ?? rest.find(isChecked) ?? rest[0]
    if (missing === undefined) continue
    const names = [
      done.name,
      `${missing.name === done.name ? 'the next ' : ''}${missing.name}`,
    ] as const
    // No transaction includes a request to a host, so a row that tracks one has to be recovered.
    if (recovery && missing.target === done.target && usual.some(({ store }) => store === 'http'))
      continue
    if (missing.store === done.store && done.store !== 'http')
      yield JOB_REPAIRS[done.store === 'sql' ? 'oneTransaction' : 'oneScript'](...names)
    // A job that writes to one table before and after the other store may keep such a record already.
    else if (!writes.some(({ target }) => rest.some((one) => one.target === target)))
      yield JOB_REPAIRS.finishLater(...names)
  }
}

/** A job has written after a command of its MULTI had failed. */
export function* ignoredInnerError({ jobs, isChecked }: FailedJobs) {
  for (const { requests, writes } of haveReturned(jobs))
    for (const { innerError, doneMs } of requests)
      if (innerError && writes.some((one) => one.askedMs > doneMs && isChecked(one)))
        yield JOB_REPAIRS.readInnerErrors(innerError)
}
