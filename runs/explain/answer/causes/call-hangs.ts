/** callHangs: a call stays pending after an error, or waits for much longer than the lease. */

import { roughly } from '#checkers'
import { errorsOfCalls } from '../../../engine/endings/hold-records.ts'
import { HINTS } from '../../../engine/endings/hints.ts'
import { shortTime } from '../../../engine/plan/time-words.ts'
import { hangingCallIn, lineNumber } from '../../../engine/requests/hanging-call.ts'
import type { HangingCall } from '../../../engine/requests/hanging-call.ts'
import type { LoggedRequest } from '../../../engine/requests/request-log.ts'
import { listens, nameOfRequest } from './cause.ts'
import type { Cause, SuspectHold } from './cause.ts'

type Found = ReturnType<Cause>

/** The expiry that has freed the lock during the wait. */
const expiryIn = ({ log }: SuspectHold, { since }: HangingCall) => {
  const last = log.facts.findLast(({ kind }) => kind === 'service-revoked')
  const hasExpired = last?.kind === 'service-revoked' && last.cause === 'expired'
  return hasExpired && last.atMs >= since.atMs ? last : undefined
}

/** The longest lease that a request has set. */
const leaseIn = ({ past }: SuspectHold): number =>
  past.reduce((most, { after, atMs }) => Math.max(most, (after?.untilMs ?? 0) - atMs), 0)

/** Whether a wait would be about as long as the lease, or shorter, in the next smaller unit. */
const hasWrongUnit = (waitMs: number, leaseMs: number): boolean =>
  waitMs > 50 * leaseMs && waitMs / 1_000 <= 2 * leaseMs

const blocksTooLong = (suspect: SuspectHold, hanging: HangingCall, last: LoggedRequest): Found => {
  const { timeoutMs } = Object(last.body) as { readonly timeoutMs?: number }
  const expiry = expiryIn(suspect, hanging)
  if (last.store !== 'redis' || timeoutMs === undefined || expiry === undefined) return undefined
  const leaseMs = leaseIn(suspect)
  if (timeoutMs !== 0 && timeoutMs <= leaseMs) return undefined
  const limit = timeoutMs === 0 ? 'no timeout' : `a timeout of ${roughly(timeoutMs)}`
  const isInSeconds = last.verb.startsWith('B') && hasWrongUnit(timeoutMs, leaseMs)
  return {
    requests: [last],
    fact: `${nameOfRequest(last)} has ${limit}, so it still waits when the lock expires at ${shortTime(expiry.atMs)}`,
    repairs: [isInSeconds ? HINTS.waitUnit('seconds') : HINTS.boundWait],
  }
}

const sleepsTooLong = (
  suspect: SuspectHold,
  { awaited, last, timerMs = 0 }: HangingCall,
): Found => {
  const leaseMs = leaseIn(suspect)
  if (awaited === undefined || leaseMs === 0 || timerMs <= 2 * leaseMs) return undefined
  return {
    requests: last === undefined ? [] : [last],
    lines: [awaited.line],
    fact: `the acquire waits for up to ${roughly(timerMs)} at line ${lineNumber(awaited.line)}, although the lease is ${roughly(leaseMs)}`,
    repairs: [hasWrongUnit(timerMs, leaseMs) ? HINTS.waitUnit('milliseconds') : HINTS.boundWait],
  }
}

const missesExpiry = (suspect: SuspectHold, hanging: HangingCall): Found => {
  const { client, last, awaited } = hanging
  const expiry = expiryIn(suspect, hanging)
  const subscription = suspect.past.findLast(
    (one) => one.client === client && one.store === 'redis' && listens(one) && one.seen,
  )
  const isNotified = suspect.log.pushes.some(
    ({ node, atMs }) => node === client && atMs >= hanging.since.atMs,
  )
  if (!expiry || !subscription || isNotified || last?.result === 'error') return undefined
  return {
    requests: [...new Set([subscription, last ?? subscription])],
    lines: awaited && [awaited.line],
    fact: `${client} waits for a message after ${nameOfRequest(subscription)}, but none is sent when the lock expires at ${shortTime(expiry.atMs)}`,
    repairs: [HINTS.boundWait],
  }
}

/** The last thing that went wrong for a client. A connection that was refused has no request. */
const lastErrorOf = ({ log, past }: SuspectHold, { client, since }: HangingCall) => {
  const failed = past.findLast(
    (one) => one.client === client && (one.result === 'error' || one.seen === undefined),
  )
  const thrown = errorsOfCalls(log.facts, client).findLast(({ atMs }) => atMs <= since.atMs)
  const atMs =
    thrown !== undefined && thrown.atMs > (failed?.atMs ?? -1) ? thrown.atMs : failed?.atMs
  return atMs === undefined ? undefined : { atMs, failed }
}

const neverRecovers = (suspect: SuspectHold, hanging: HangingCall): Found => {
  const { client, call, hold, last, awaited } = hanging
  const error = lastErrorOf(suspect, hanging)
  if (awaited === undefined || error === undefined) return undefined
  // If another call has ended well since, this one does not wait because of the error.
  const hasRecovered = suspect.log.facts.some(
    (one) =>
      one.kind === 'granted' && one.node === client && one.hold !== hold && one.atMs > error.atMs,
  )
  // A waiter that was refused after the error waits for the lock, and not for its client.
  if (hasRecovered || (last?.result === 'nothing' && last.atMs > error.atMs)) return undefined
  const { inPackage, line } = awaited
  const who = inPackage === undefined ? client : `the package ${inPackage}`
  return {
    requests: [...new Set([error.failed, last?.hold === hold ? last : undefined])].filter(
      (one) => one !== undefined,
    ),
    lines: [line],
    fact: `${who} has not recovered from the error at ${shortTime(error.atMs)}, so the ${call} hangs at line ${lineNumber(line)} without a request`,
    repairs: [inPackage === undefined ? HINTS.settleAfterError : HINTS.replaceClient],
  }
}

export const callHangs: Cause = (suspect) => {
  const hanging = suspect.isWait ? hangingCallIn(suspect.log, suspect.ending) : undefined
  // A full pool has a step and a hint of its own.
  if (!hanging || suspect.log.poolWaits.some(({ client }) => client === hanging.client))
    return undefined
  const { open, call, timerMs } = hanging
  if (open !== undefined) return blocksTooLong(suspect, hanging, open)
  if (call === 'release') return neverRecovers(suspect, hanging)
  return timerMs === undefined
    ? (missesExpiry(suspect, hanging) ?? neverRecovers(suspect, hanging))
    : sleepsTooLong(suspect, hanging)
}
