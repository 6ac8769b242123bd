/** Finds the call of a lock that does not return, and what it waits for. */

import { roughly } from '#checkers'
import type { Ending } from '../endings/endings.ts'
import { holdRecordsAt } from '../endings/hold-records.ts'
import type { HoldRecord } from '../endings/hold-records.ts'
import type { LoggedRequest, LoggedWait, RequestLog, TracePosition } from './request-log.ts'

export interface HangingCall {
  readonly client: string
  readonly hold: string
  readonly call: 'acquire' | 'release'
  /** Its last sign of life. */
  readonly since: TracePosition
  /** The last request of its client, if that was sent during the call; and the same if it is still under way. */
  readonly last: LoggedRequest | undefined
  readonly open: LoggedRequest | undefined
  /** For real code: the innermost `await`, and a timer that was set with it. */
  readonly awaited: LoggedWait | undefined
  readonly timerMs: number | undefined
}

const callOf = (log: RequestLog, record: HoldRecord, atMs: number): HangingCall | undefined => {
  const { client, name: hold, enteredMs, releasingMs, left, isCrashed = false } = record
  if (left !== undefined || isCrashed) return undefined
  if (enteredMs !== undefined && releasingMs === undefined) return undefined
  const [call, kind] =
    enteredMs === undefined
      ? (['acquire', 'acquiring'] as const)
      : (['release', 'releasing'] as const)
  const fact = log.facts.find((one) => one.kind === kind && one.hold === hold)
  if (fact === undefined) return undefined
  const began = { atMs: fact.atMs, index: log.indexOf(fact) }
  const last = log.requests.findLast(
    (one) => one.client === client && one.sent.index >= began.index && one.atMs <= atMs,
  )
  const pending = log.codeWaits.filter(
    (one) => one.hold === hold && one.atMs >= began.atMs && one.atMs <= atMs && one.untilMs >= atMs,
  )
  const awaited = pending.find(({ stretch }) => stretch === pending.at(-1)?.stretch)
  const { ms: timerMs } =
    log.timers.findLast(
      (one) =>
        one.hold === hold &&
        one.setMs === awaited?.atMs &&
        (one.fired ?? one.cleared ?? Infinity) >= atMs,
    ) ?? {}
  const since = [began, last?.ended ?? last?.done, awaited]
    .filter((one) => one !== undefined)
    .reduce((one, other) => (other.index > one.index ? other : one))
  // The end of the run may have come between two attempts.
  const silentMs = Math.min(atMs, log.result.endedAtMs) - since.atMs
  const isLong =
    log.result.idle ||
    (silentMs > Math.min(since.atMs - began.atMs, log.result.plan.progressWithinMs) &&
      silentMs > log.result.plan.progressWithinMs / 2)
  const open = last?.ended === undefined ? last : undefined
  return isLong ? { client, hold, call, since, last, open, awaited, timerMs } : undefined
}

/** The call that explains why nobody gets a free lock, or why a release does not return. */
export const hangingCallIn = (
  log: RequestLog,
  { name, breach }: Ending,
): HangingCall | undefined => {
  if (name !== 'nobody-gets-it' && name !== 'never-returns') return undefined
  const { hold, atMs = Infinity } = breach ?? {}
  const calls = [...holdRecordsAt(log.facts, atMs).values()].flatMap(
    (record) => callOf(log, record, atMs) ?? [],
  )
  const wanted = calls.filter(({ call }) => (call === 'release') === (name === 'never-returns'))
  return wanted.find((one) => one.hold === hold) ?? wanted[0]
}

/** `12` for `lock.ts:12`. */
export const lineNumber = (line: string): string => line.slice(line.lastIndexOf(':') + 1)

/** The step for such a call, unless the step of an open request shows it already. */
export const hangingSteps = (hanging: HangingCall | undefined) => {
  if (hanging === undefined || hanging.open !== undefined) return []
  const { client, call, since, last, awaited, timerMs } = hanging
  const timer = timerMs === undefined ? '' : ` for up to ${roughly(timerMs)}`
  const inside = awaited?.inPackage === undefined ? '' : `, inside the package ${awaited.inPackage}`
  const text =
    awaited === undefined
      ? `sends ${last === undefined ? 'no request' : 'nothing more'}, and does not return`
      : `has no request under way, and from here on waits${timer} at line ${lineNumber(awaited.line)}${inside}`
  return [{ atMs: since.atMs, index: since.index + 0.25, text: `the ${call} of ${client} ${text}` }]
}
