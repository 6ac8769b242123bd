/** Finds out from their requests why jobs get stuck. */

import { isLike, pairsOf } from './failed-jobs.ts'
import type { FailedJobs, Finder, TracedJob } from './failed-jobs.ts'
import { isHeldAt, isSetIfAbsent, lockNamesOf } from './held-locks.ts'
import type { HeldLock } from './held-locks.ts'
import { JOB_REPAIRS } from './job-repairs.ts'

/** The requests of a job about a lock while it is held. */
const requestsFor = ({ requests }: TracedJob, lock: HeldLock) =>
  requests.filter(
    (one) =>
      one !== lock.taken &&
      one.doneMs >= lock.taken.doneMs &&
      one.askedMs < lock.untilMs &&
      lockNamesOf(one).includes(lock.name),
  )

const waitsFor = (job: TracedJob, wanted: HeldLock, held: HeldLock): boolean =>
  requestsFor(job, wanted).some(({ askedMs }) => isHeldAt(held, askedMs))

function* oppositeOrder({ jobs }: FailedJobs) {
  for (const [job, other] of pairsOf(jobs))
    for (const own of job.locks)
      for (const theirs of other.locks)
        if (own.name !== theirs.name && waitsFor(job, theirs, own) && waitsFor(other, own, theirs))
          yield JOB_REPAIRS.sortLocks(own.name, theirs.name)
}

/** After a lost reply, a correct job asks again as well. */
function* nestedLock({ jobs, ending }: FailedJobs) {
  for (const job of ending === 'race' ? jobs : [])
    for (const lock of job.locks)
      if (requestsFor(job, lock).some((one) => isSetIfAbsent(one) && isHeldAt(lock, one.askedMs)))
        yield JOB_REPAIRS.lockOnce(lock.name)
}

function* abandonedLock({ jobs, ending }: FailedJobs) {
  for (const [job, other] of pairsOf(jobs)) {
    for (const lock of job.locks) {
      const { name, kind, isReleased, ttlMs, untilMs } = lock
      if (isReleased || kind === 'transaction' || requestsFor(other, lock).length === 0) continue
      if (ending !== 'race') {
        if (kind === 'key' && ttlMs === undefined && untilMs === Infinity)
          yield JOB_REPAIRS.giveTtl(name)
      } else if (job.ended && isHeldAt(lock, job.ended.atMs) && requestsFor(job, lock).length === 0)
        yield JOB_REPAIRS.releaseAlways(name, job.ended.outcome === 'ok' ? 'returned' : 'threw')
    }
  }
}

/** A job that polls has sent a request within this time. */
const SILENT_MS = 30_000

/** A trace does not show the queue of a pool: only that a job has all its replies, and does not send its usual next query. */
function* emptyPool({ jobs, calm, overMs, ending }: FailedJobs) {
  const usual = calm[0]?.requests ?? []
  const stuck = jobs.filter(({ ended }) => ended === undefined)
  const silent = stuck.filter(({ requests }) => {
    const last = requests.at(-1)
    const next = last === undefined ? 0 : usual.findIndex(isLike(last)) + 1 || Infinity
    return usual[next]?.store === 'sql' && requests.every((one) => one.doneMs < overMs - SILENT_MS)
  })
  const holdsConnection = ({ requests, locks }: TracedJob): boolean =>
    requests.some(({ endedMs }) => endedMs === Infinity) ||
    locks.some(({ kind, isReleased }) => kind === 'session' && !isReleased)
  if (ending !== 'race' || silent.length === 0) return
  if (silent.some(holdsConnection)) yield JOB_REPAIRS.shareConnection()
  else if (silent.length === stuck.length && stuck.length < jobs.length)
    yield JOB_REPAIRS.returnConnection()
}

export const STUCK: readonly Finder[] = [oppositeOrder, nestedLock, abandonedLock, emptyPool]
