/** staysDisconnected: after its connection has failed, a client throws in each acquire, and never reaches for its server again. */

import { numeral } from '#checkers'
import { errorsOfCalls } from '../../../engine/endings/hold-records.ts'
import { HINTS } from '../../../engine/endings/hints.ts'
import { shortTime } from '../../../engine/plan/time-words.ts'
import type { Cause } from './cause.ts'

/** Fewer errors may come from a client that waits before it reconnects. */
const ERRORS_MIN = 10

/** What client libraries say of a connection that they have given up. */
const CLOSED = /\b(?:closed|ended|not queryable)\b/i

export const staysDisconnected: Cause = ({ log, past, ending, breach, factOf }) => {
  const { node: client } = factOf('acquiring') ?? {}
  const last = past.findLast((one) => one.client === client)
  const isPoolFull = log.poolWaits.some((one) => one.client === client)
  if (ending.name !== 'nobody-gets-it' || last === undefined || isPoolFull) return undefined
  if (breach.atMs !== undefined) return undefined
  const errors = errorsOfCalls(log.facts, last.client).filter(
    ({ atMs, text }) => atMs >= last.atMs && CLOSED.test(text),
  )
  if (errors.length < ERRORS_MIN) return undefined
  const { line } = past.findLast((one) => one.client === client && one.line !== undefined) ?? {}
  return {
    requests: [last],
    lines: line === undefined ? undefined : [line],
    fact: `${last.client} never connects again after ${shortTime(last.atMs)}, so ${numeral(errors.length)} calls fail without a request`,
    repairs: [HINTS.reconnect],
  }
}
