/** leaves-nothing: once a caller has given up or finished, nothing takes, keeps or renews the lock in its name. After a fault, its key may remain for one lease. */

import { HINTS } from '../hints.ts'
import { finalRecordOf } from '../hold-records.ts'
import { ownRequests } from './rule.ts'
import type { Rule } from './rule.ts'

export const leavesNothing: Rule = {
  name: 'leaves-nothing',
  demand: 'nothing may take or keep the lock for a caller that has left',
  longWait({ facts, cutOffMs, isHandedOut }, { blocker, endMs }) {
    if (blocker === undefined) return undefined
    const { client, left, grantedMs = 0, releasingMs, revoked } = blocker
    if (releasingMs !== undefined) {
      return {
        name: 'not-released',
        way: 'release-failed',
        ...ownRequests(blocker, 'release', endMs),
        text: `the release of ${client} fails, and its lock stays`,
        hint: HINTS.repeatRelease,
      }
    }
    const found = {
      name: 'not-released',
      way: 'attempt-left-it',
      ...ownRequests(blocker, 'acquire', endMs),
    } as const
    if (grantedMs > (left?.atMs ?? Infinity)) {
      return {
        ...found,
        text: `the acquire of ${client} fails, and then takes the lock for nobody`,
        hint: HINTS.stopRetries,
      }
    }
    // The attempt may end only after the next client has got the lock.
    const failedMs = finalRecordOf(facts, blocker).left?.atMs ?? -Infinity
    if (revoked !== undefined && revoked.atMs <= failedMs) {
      return {
        ...found,
        text: `the servers grant the lock to ${client}, but its acquire keeps waiting, and then fails`,
      }
    }
    const isForever = endMs === undefined && cutOffMs === undefined
    const hangs = isForever ? 'never returns' : 'does not return while others wait'
    // A worker has no acquire that could hang: it waits for its next job.
    const keeps =
      isHandedOut === true
        ? `${client} keeps the lock of the job, but does not run it`
        : `the acquire of ${client} takes the lock, and ${hangs}`
    return left === undefined
      ? { ...found, text: keeps }
      : {
          ...found,
          text: `a failed attempt of ${client} leaves a lock behind`,
          hint: HINTS.undoAttempt,
        }
  },
}
