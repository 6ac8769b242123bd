/** leakedTimer: a call has ended, but one of its timers takes the lock again, or goes on renewing it. */

import { numeral } from '#checkers'
import { HINTS } from '../../../engine/endings/hints.ts'
import { shortTime } from '../../../engine/plan/time-words.ts'
import { nameOfRequest } from './cause.ts'
import type { Cause } from './cause.ts'
import { carries, storedBy } from './owner-values.ts'

/** One late request may be a retry. */
const REPEATS_MIN = 3

/** Such a value belongs to one call, unlike the name of a lock or of a host. */
const isRandom = (value: string): boolean => /[\da-f-]{16}/i.test(value) && /[a-f]/i.test(value)

export const leakedTimer: Cause = ({ past, ending, breach, factOf }) => {
  if (ending.rule !== 'leaves-nothing' || breach.hint === HINTS.stopRetries) return undefined
  const own = past.filter((one) => one.client === ending.client && one.result === 'done')
  // The requests of a queue's timer count for whichever job its worker waits for, so the value decides.
  const last = own.findLast((one) => one.isWrite && storedBy(one).some(isRandom))
  const sent = own.filter((one) =>
    storedBy(last).some((value) => isRandom(value) && carries(one, value)),
  )
  const [first] = sent
  const ended = first && (factOf('released', first.hold) ?? factOf('denied', first.hold))
  if (last === undefined || ended === undefined) return undefined
  const late = sent.filter(({ atMs, line }) => atMs > ended.atMs && line === last.line)
  const [again] = late
  if (again === undefined || late.length < REPEATS_MIN) return undefined
  // A renewal that outlives a failed release has a hint of its own.
  if (ending.way === 'release-failed' && last.stage === 'idle') return undefined
  return {
    requests: [last],
    lines: last.line === undefined ? undefined : [last.line],
    fact: `${nameOfRequest(again)} is still sent for a call that has ended at ${shortTime(ended.atMs)} (${numeral(late.length)} times), so a timer keeps the lock for nobody`,
    repairs: [HINTS.stopTimer],
    excludesHints: true,
  }
}
