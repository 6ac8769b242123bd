/** leakedConnections: holds that are over have left their connections open, until the database refuses the next one. */

import { HINTS } from '../../../engine/endings/hints.ts'
import { errorsOfCalls, holdRecordsAt } from '../../../engine/endings/hold-records.ts'
import { lineNumber } from '../../../engine/requests/hanging-call.ts'
import type { Cause } from './cause.ts'

export const leakedConnections: Cause = ({ log, isWait, factOf }) => {
  const { node = '' } = factOf('acquiring') ?? {}
  const refusal = errorsOfCalls(log.facts, node).find(({ text }) => /too many clients/.test(text))
  if (!isWait || refusal === undefined) return undefined
  const holds = holdRecordsAt(log.facts, refusal.atMs)
  const opened = log.connects.filter(({ atMs }) => atMs < refusal.atMs)
  const left = opened.filter(({ hold }) => holds.get(hold)?.left?.kind === 'released')
  const { line } = left.at(-1) ?? {}
  // Otherwise the clients that still wait may have used up the connections.
  if (line === undefined || left.length < 0.9 * opened.length) return undefined
  return {
    requests: [],
    lines: [line],
    fact: `each acquisition opens a connection (line ${lineNumber(line)}), and after ${left.length} of them the database has too many connections open`,
    repairs: [HINTS.closeConnection],
    excludesHints: true,
  }
}
