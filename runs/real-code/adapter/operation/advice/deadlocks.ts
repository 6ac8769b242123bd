/** Finds the repair of a deadlock, from the cycle that the server has reported. */

import { listOf } from '#sim'
import type { LockWait } from '#sim'
import type { FailedJobs } from './failed-jobs.ts'
import { JOB_REPAIRS } from './job-repairs.ts'

/** The statement of a wait, and those that its transaction has sent before. */
const transactionAt = ({ jobs }: FailedJobs, { hold }: LockWait, atMs: number) =>
  jobs
    .flatMap(({ requests }) => requests)
    .filter(
      (one) =>
        one.hold === hold && one.store === 'sql' && one.arrivedMs <= atMs && one.endedMs >= atMs,
    )

const repairOfCycle = (failed: FailedJobs, cycle: readonly LockWait[], atMs: number) => {
  const [lock = '', otherLock] = new Set(cycle.map((wait) => wait.lock))
  const tables = [...new Set(cycle.map(({ table = '' }) => table))]
  const [table = ''] = tables
  const transactions = cycle.map((wait) => transactionAt(failed, wait, atMs))
  if (cycle.some(({ isExclusion }) => isExclusion) && tables.length === 1)
    return JOB_REPAIRS.writeInTurn(table)
  // Rows without a key have no name, so they may be different ones.
  if (otherLock === undefined && !lock.startsWith('a row')) return JOB_REPAIRS.strongestFirst(lock)
  if (tables.includes('')) return JOB_REPAIRS.sortLocks(lock, otherLock ?? lock)
  const checking = cycle.findIndex(({ isForeignKey }) => isForeignKey)
  const write = transactions[checking]?.findLast(({ isWrite }) => isWrite)
  if (write !== undefined && tables.length > 1)
    return JOB_REPAIRS.followForeignKeys(write.name, listOf(tables), cycle[checking]?.table ?? '')
  const locking = transactions.map((all) =>
    all.filter(({ isWrite, text }) => isWrite || / for /i.test(text)),
  )
  const ofTable = locking.map((all) => all.filter(({ target }) => target === table))
  const statement = ofTable[0]?.[0]
  if (
    statement &&
    checking < 0 &&
    tables.length === 1 &&
    ofTable.every(({ length }) => length === 1)
  )
    return statement.verb === 'INSERT'
      ? JOB_REPAIRS.sortValues(statement.name)
      : JOB_REPAIRS.lockSorted(table)
  return JOB_REPAIRS.sortRows(listOf(tables))
}

export function* abortedByDeadlock(failed: FailedJobs) {
  for (const { ended, requests } of failed.jobs) {
    const aborted = requests.findLast(({ deadlock }) => deadlock)
    if (ended?.deadlock && aborted) yield repairOfCycle(failed, ended.deadlock, aborted.doneMs)
  }
}
