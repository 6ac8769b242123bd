/** blindWrite: a write changes the lock of another hold, without the condition that its stage needs. */

import { HINTS } from '../../../engine/endings/hints.ts'
import type { Hint } from '../../../engine/endings/hints.ts'
import type { LoggedRequest } from '../../../engine/requests/request-log.ts'
import { haveSameTarget, isSeenBefore, nameOfRequest } from './cause.ts'
import type { Cause, ForeignWrite, SuspectHold } from './cause.ts'
import { receivedText } from './dropped-options.ts'
import {
  carries,
  checksMoreThanName,
  compareOwner,
  conditionIn,
  examinedBy,
  quotedValue,
  storedBy,
} from './owner-values.ts'

const hasCondition = (write: LoggedRequest): boolean =>
  examinedBy(write).length > 0 ||
  write.accesses.some(({ hasWritten, command }) => !hasWritten || 'script' in Object(command)) ||
  (write.store === 'sql' ? / (?:and|or|is) |[<>]/i : /./).test(conditionIn(write))

/** If the client or the server has checked the lock, the log does not show what is wrong with that check. */
const repairsOfAttempt = (
  { own }: SuspectHold,
  { write, effect }: ForeignWrite,
): readonly Hint[] => {
  const earlier = own.filter((one) => haveSameTarget(one, write) && isSeenBefore(one, write))
  if (earlier.some(({ isWrite }) => !isWrite) || write.accesses.length === 0) return []
  if (effect === 'renewed')
    return write.store === 'redis' && examinedBy(write).length === 0 ? [HINTS.expireOnlyOwn] : []
  if (hasCondition(write)) return []
  if (effect === 'overwrote') return [HINTS.takeOnlyFree]
  return own.some((one) => one.isWrite && one.sent.index < write.sent.index)
    ? [HINTS.removeOnlyOwn]
    : []
}

export const blindWrite: Cause = (suspect) => {
  const { foreign, takeOf, factOf } = suspect
  // A lock that belongs to a connection has no owner value.
  if (
    foreign === undefined ||
    !foreign.write.isWrite ||
    /advisory|^RELEASE_LOCK /i.test(foreign.write.text)
  )
    return undefined
  const { write, victim, effect } = foreign
  // A new entry in a queue may displace the holder without touching its entry.
  if (write.accesses.length > 0 && write.accesses.every(({ before }) => before === undefined))
    return undefined
  const theirs = takeOf(victim.hold)
  const requests = [...(theirs ? [theirs] : []), write]
  const what = `${nameOfRequest(write)} ${effect} the lock of ${victim.client === write.client ? 'another acquisition' : victim.client}`
  const fact = checksMoreThanName(write)
    ? `${what}: its condition is true for both holds`
    : `${what} without a check of its owner`
  if (write.stage === 'acquire' || factOf('granted') === undefined) {
    const repairs = repairsOfAttempt(suspect, foreign)
    if (repairs.length === 0) return undefined
    const isPlainSet = write.store === 'redis' && write.verb === 'SET'
    return { requests, fact: isPlainSet ? `${fact}: ${receivedText(write)}` : fact, repairs }
  }
  const mine = storedBy(takeOf())
  // LPOP and GETDEL return the value only when they have removed it.
  const isOneCommand =
    write.store === 'redis' && write.accesses.length === 1 && write.verb !== 'EVAL'
  const seen = (isOneCommand ? [] : examinedBy(write)).find(
    (one) => storedBy(theirs).includes(one) && !mine.includes(one) && /[a-z]/.test(one),
  )
  if (seen === undefined)
    return write.accesses.length === 0 && hasCondition(write)
      ? undefined
      : { requests, fact, repairs: compareOwner(suspect, foreign) }
  return {
    requests,
    fact: `${what}, although it found the value ${quotedValue(seen)} of that acquisition`,
    repairs: [carries(write, seen) ? HINTS.keepValue : HINTS.correctComparison],
  }
}
