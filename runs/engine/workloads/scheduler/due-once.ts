/** due-once: a scheduler does its work exactly once for each due time, unless a fault takes the lock from its holder or keeps all clients from getting it. */

import type { Ending } from '../../endings/endings.ts'
import { HINTS } from '../../endings/hints.ts'
import type { HoldRecord } from '../../endings/hold-records.ts'
import { defectBy, ownRequests } from '../../endings/rules/rule.ts'
import type { Rule } from '../../endings/rules/rule.ts'

export const dueOnce: Rule = { name: 'due-once', demand: 'due work must run once' }

export const endsTooSoon = (first: HoldRecord, second: HoldRecord): Ending =>
  defectBy(dueOnce, {
    name: 'runs-twice',
    way: 'ends-too-soon',
    ...ownRequests(first, 'release', second.enteredMs),
    text: `the lock of ${first.client} ends while others still ask for the same due time`,
    hint: HINTS.keepAfterWork,
  })

export const sharedDueTime = (second: HoldRecord): Ending =>
  defectBy(dueOnce, {
    name: 'runs-twice',
    way: 'due-time-shared',
    ...ownRequests(second, 'acquire', second.enteredMs),
    text: 'two clients take the same due time',
    hint: HINTS.compareDueTime,
  })

export const takenLate = (second: HoldRecord): Ending =>
  defectBy(dueOnce, {
    name: 'runs-twice',
    way: 'taken-late',
    ...ownRequests(second, 'acquire', second.enteredMs),
    text: `${second.client} gets a due time that was taken already, although no lock has expired`,
    hint: HINTS.takeDueTimeOnce,
  })

export const outlastsPeriod = (blocker: HoldRecord, atMs: number): Ending =>
  defectBy(dueOnce, {
    name: 'lasts-too-long',
    way: 'outlasts-period',
    ...ownRequests(blocker, 'acquire', atMs),
    text: `the lock of ${blocker.client} lasts until the next due time, which is missed`,
    hint: HINTS.expireBeforeDue,
  })

/** `mayBeLeft`: a fault may have left the lock of a leader behind, whose lease is longer than the period. */
export const allRefused = (hold: string | undefined, mayBeLeft: boolean): Ending =>
  defectBy(dueOnce, {
    name: 'misses-run',
    way: 'all-refused',
    hold,
    stage: 'acquire',
    text: 'all clients are refused at a due time, although none of them works',
    hint: mayBeLeft ? HINTS.expireBeforeDue : HINTS.refuseCleanly,
  })
