/** Finds work that an interrupted job has claimed or taken, and that nobody has finished while the invariant waited or ran the recovery. */

import { waitWords } from '#checkers'
import type { Access } from './accesses.ts'
import { isLike, touches } from './failed-jobs.ts'
import type { FailedJobs } from './failed-jobs.ts'
import { JOB_REPAIRS } from './job-repairs.ts'

/** The last change to the invariant's data by each job that has stopped early, unless anybody has changed that table or key since. */
const lastWritesIn = ({ jobs, calm, recovery, isChecked }: FailedJobs): readonly Access[] =>
  jobs.flatMap(({ requests, ended }) => {
    const writesOf = (all: readonly Access[]) => all.filter(({ hasWritten }) => hasWritten)
    const writes = writesOf(requests)
    const isEarly = calm.some((job) => {
      const usual = writesOf(job.requests)
      // A job that only claims does its work with the value that it returns.
      const hasMore =
        usual.length > writes.length || (usual.length === 1 && ended?.outcome !== 'ok')
      return hasMore && writes.every(({ shape }, at) => shape === usual[at]?.shape)
    })
    const last = writes.findLast((one) => one.store !== 'http' && isChecked(one))
    if (recovery === undefined || !isEarly || last === undefined) return []
    // If each job inserts a row of its own, the others change other rows.
    const rivals = writes.some((one) => one.verb === 'INSERT' && touches(one, last)) ? [] : jobs
    const later = writesOf([...rivals.flatMap((job) => job.requests), ...recovery.requests])
    return later.some((one) => one.doneMs > last.doneMs && touches(one, last)) ? [] : last
  })

const REMOVES = /^(?:DELETE|GETDEL|B?[LRSZ]M?POP(?:MIN|MAX)?)$/

/** A read that locks its rows, or that looks for old ones. */
const SEEKS_WORK = / for .*update|[^<][<>][^>].*(?:now\(|interval|'\d{4}-)/i

/** Whether jobs go on to do the work after this UPDATE, and never write to its table again. */
const marksAsDone = ({ calm }: FailedJobs, write: Access): boolean =>
  write.verb === 'UPDATE' &&
  calm.some(({ writes }) => {
    const at = writes.findLastIndex((one) => touches(one, write))
    return writes[at]?.shape === write.shape && at < writes.length - 1
  })

/** The invariant has tried to claim or to recover the work, and has found none. */
export function* abandonedClaim(failed: FailedJobs) {
  const { jobs, calm, recovery } = failed
  const usual = calm.flatMap(({ requests }) => requests)
  for (const write of lastWritesIn(failed)) {
    const key = jobs.flatMap(({ locks }) => locks).find(({ taken }) => taken === write)
    const tries = (recovery?.requests ?? []).filter(
      (one) =>
        one.result === 'nothing' &&
        touches(one, write) &&
        (one.isWrite || SEEKS_WORK.test(one.text) || usual.some(isLike(one))),
    )
    // A sweeper says more than the claim that follows it.
    const tried = tries.findLast((one) => !usual.some(isLike(one))) ?? tries.at(-1)
    if (REMOVES.test(write.verb) || (tried && marksAsDone(failed, write)))
      yield JOB_REPAIRS.removeWhenDone(write.name)
    else if (key?.untilMs === Infinity && key.ttlMs === undefined)
      yield JOB_REPAIRS.giveTtl(key.name)
    else if (tried !== undefined && !(key && key.untilMs < tried.doneMs))
      yield JOB_REPAIRS.expireClaim(write.name, tried.name, waitWords(tried.doneMs - write.doneMs))
  }
}

/** The same if no request shows how the work should have been recovered. */
export function* neverFinished(failed: FailedJobs) {
  const { untilMs = 0 } = failed.recovery ?? {}
  for (const { name, doneMs } of lastWritesIn(failed))
    yield JOB_REPAIRS.recoverLater(name, waitWords(untilMs - doneMs))
}
