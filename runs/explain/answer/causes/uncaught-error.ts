/** uncaughtError: real code throws in a timer, or leaves a rejected promise without a handler, which ends its process. */

import { HINTS, UNTESTED_HINTS } from '../../../engine/endings/hints.ts'
import { nameOfRequest, withLine } from './cause.ts'
import type { Cause } from './cause.ts'

export const uncaughtError: Cause = ({ log, breach, factOf }) => {
  const error = log.uncaught.find(({ atMs }) => atMs === breach.atMs)
  if (error === undefined) return undefined
  const { origin, isRejection, madeAt, startedAt, atMs } = error
  const last = log.requests.findLast(
    (one) =>
      one.client === factOf('acquiring')?.node &&
      one.atMs <= atMs &&
      (one.stage !== 'release' || origin.activity === 'releasing'),
  )
  const isAnswered = last?.seen?.atMs === atMs
  const hasFailed =
    isRejection &&
    last !== undefined &&
    (isAnswered ? last.result === 'error' : last.seen === undefined)
  const ofPackage = (madeAt ?? startedAt) === undefined ? UNTESTED_HINTS.catchInPackage : undefined
  const found = { excludesHints: true, mayBeMeant: true } as const
  // Some client libraries give their errors the stack of the caller.
  if (hasFailed && (madeAt ?? last.line) === last.line)
    return {
      ...found,
      requests: [last],
      fact: `${nameOfRequest(last)} fails in a background task that has no catch, and Node ends the process at an unhandled rejection`,
      repairs: [ofPackage ?? HINTS.catchInTask],
      lines: [startedAt, last.line],
    }
  const line = madeAt ?? startedAt
  const what =
    isRejection && madeAt === undefined
      ? `${withLine('a background task', line)} fails without a catch`
      : `${withLine(isRejection ? 'a background task' : 'a timer', line)} throws where no caller can catch it`
  const isLoss = isAnswered && last.result === 'nothing' && last.stage === 'work'
  return {
    ...found,
    requests: isAnswered ? [last] : [],
    fact: `${what}, and Node then ends the process`,
    repairs: [ofPackage ?? (isLoss ? HINTS.reportInsteadOfThrow : HINTS.catchInTask)],
    lines: [line],
  }
}
