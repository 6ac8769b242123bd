/** staleRead: another client changes the lock between a check and the write or the wait that relies on it. */

import { RACE_MS } from '../../../engine/endings/hindrances.ts'
import { HINTS, UNTESTED_HINTS } from '../../../engine/endings/hints.ts'
import type { Hint } from '../../../engine/endings/hints.ts'
import { effectOf, writerOf } from '../../../engine/requests/deciding-requests.ts'
import type { LoggedRequest } from '../../../engine/requests/request-log.ts'
import { haveSameTarget, isSeenBefore, listens, nameOfRequest } from './cause.ts'
import type { Cause, SuspectHold } from './cause.ts'
import { compareOwner } from './owner-values.ts'

const missedRelease: Cause = ({ past }) => {
  const wait = past.findLast(listens)
  if (wait === undefined || wait.before !== undefined) return undefined
  const own = past.filter(({ hold }) => hold === wait.hold)
  const check = own.findLast((one) => one.before !== undefined && isSeenBefore(one, wait))
  const checksAgain = own.some(
    (one) => one.sent.index > wait.sent.index && one.atMs < (wait.seen ?? wait.done).atMs + RACE_MS,
  )
  if (check === undefined || checksAgain) return undefined
  const release = past.find(
    (one) =>
      effectOf(one) === 'frees' &&
      check.done.index < one.done.index &&
      one.done.index < wait.done.index,
  )
  return (
    release && {
      requests: [check, release, wait],
      fact: `${release.client} freed the lock between ${nameOfRequest(check)} and ${nameOfRequest(wait)} of ${wait.client}`,
      repairs: [UNTESTED_HINTS.listenFirst],
    }
  )
}

const repairsOf = (suspect: SuspectHold, write: LoggedRequest): readonly Hint[] => {
  const { foreign } = suspect
  if (foreign !== undefined && write.stage !== 'acquire') return compareOwner(suspect, foreign)
  if (write.accesses.length === 0) return [UNTESTED_HINTS.checkInRequest]
  if (write.store === 'redis') return [HINTS.checkInScript]
  // A condition does not see the row that another transaction is inserting.
  return [write.accesses.some(({ before }) => before) ? HINTS.checkInStatement : HINTS.uniqueName]
}

/** Each client writes a row of its own, so no condition of that write could help. */
const takenBeforeCommit = (
  { log, own, past }: SuspectHold,
  read: LoggedRequest,
): ReturnType<Cause> => {
  const commit = own.findLast(({ stage }) => stage === 'acquire')
  if (commit?.verb.toUpperCase() !== 'COMMIT' || read.before !== undefined) return undefined
  const change = past.findLast(
    (one) =>
      one.hold !== read.hold &&
      effectOf(one) === 'takes' &&
      read.done.index < one.done.index &&
      one.done.index < commit.done.index,
  )
  return (
    change && {
      requests: [read, writerOf(log, change), change, writerOf(log, commit), commit],
      fact: `${change.client} took the lock between ${nameOfRequest(read)} and ${nameOfRequest(commit)} of ${read.client}`,
      repairs: [],
    }
  )
}

export const staleRead: Cause = (suspect) => {
  const { log, own, past, foreign, factOf, isWait } = suspect
  if (isWait && foreign === undefined) return missedRelease(suspect)
  const writes = own.filter(
    ({ isWrite, result, stage }) => isWrite && result !== 'error' && stage === 'acquire',
  )
  const write =
    foreign?.write ??
    (factOf('granted') && writes.findLast(({ accesses }) => accesses.some((one) => one.hasWritten)))
  if (write === undefined) return undefined
  const read = own.findLast(
    (one) =>
      !one.isWrite &&
      one.verb !== 'WATCH' &&
      one.stage === write.stage &&
      one.result !== 'error' &&
      haveSameTarget(one, write) &&
      isSeenBefore(one, write),
  )
  if (read === undefined) return undefined
  const change = past.findLast(
    (one) =>
      one.hold !== write.hold &&
      one.to === write.to &&
      read.done.index < one.done.index &&
      one.done.index < write.done.index &&
      (foreign === undefined
        ? effectOf(one) === 'takes'
        : one.hold === foreign.victim.hold && effectOf(one) !== 'none'),
  )
  if (change === undefined)
    return foreign === undefined ? takenBeforeCommit(suspect, read) : undefined
  const other = writerOf(log, change)
  return {
    requests: [read, other, write],
    fact: `${other.client} ${effectOf(change) === 'takes' ? 'took' : 'changed'} the lock between ${nameOfRequest(read)} and ${nameOfRequest(write)} of ${write.client}`,
    repairs: repairsOf(suspect, write),
  }
}
