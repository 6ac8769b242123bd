/** startUpDelete: a process removes the lock of another one by a clean-up that it makes only when it starts. */

import { HINTS } from '../../../engine/endings/hints.ts'
import type { LoggedRequest } from '../../../engine/requests/request-log.ts'
import { haveSameTarget, isSeenBefore, nameOfRequest } from './cause.ts'
import type { Cause } from './cause.ts'

/** A request that has waited for its connection may have no line. */
const isAlike = (one: LoggedRequest, other: LoggedRequest): boolean =>
  one.shape === other.shape && (one.line ?? other.line) === (other.line ?? one.line)

export const startUpDelete: Cause = ({ foreign, past, takeOf, runAlone }) => {
  if (foreign?.effect !== 'removed' || !/acquire|idle/.test(foreign.write.stage)) return undefined
  const { write, victim } = foreign
  const { requests, facts } = runAlone()
  const [first, second] = facts.filter(({ kind }) => kind === 'releasing')
  if (first === undefined || second === undefined) return undefined
  const isUsual = (one: LoggedRequest): boolean =>
    requests.some((other) => other.atMs >= first.atMs && isAlike(one, other))
  const isOfStart = (one: LoggedRequest): boolean =>
    !isUsual(one) && requests.some((other) => isAlike(one, other))
  // A process that starts alone may find nothing to delete, so that it only looks for locks.
  const search = past.findLast(
    (one) =>
      one.client === write.client &&
      isSeenBefore(one, write) &&
      (haveSameTarget(one, write) || /^(?:SCAN|KEYS)$/.test(one.verb)),
  )
  const isFound = search?.isWrite === false && isOfStart(search) && !isUsual(write)
  if (!isOfStart(write) && !isFound) return undefined
  const theirs = takeOf(victim.hold)
  return {
    requests: [...(theirs ? [theirs] : []), ...(isFound ? [search] : []), write],
    fact: `a process that starts deletes a live lock: ${nameOfRequest(write)} belongs to its start, and removed the lock of ${victim.client}`,
    repairs: [HINTS.keepAtStart],
    excludesHints: true,
  }
}
