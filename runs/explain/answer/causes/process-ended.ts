/** processEnded: a daemon or the renewal of a holder has returned, and nothing does its work any more. */

import { UNTESTED_HINTS } from '../../../engine/endings/hints.ts'
import { isClient } from '../../../engine/plan/lock-setup.ts'
import { processEndsIn } from '../../../engine/requests/context-requests.ts'
import { isFraming } from '../../../engine/requests/deciding-requests.ts'
import { processName } from '../../../engine/requests/evidence-steps.ts'
import { nameOfRequest } from './cause.ts'
import type { Cause } from './cause.ts'

export const processEnded: Cause = ({ log, past, breach, isWait, foreign, factOf }) => {
  const { atMs = Infinity } = breach
  // A daemon that is gone explains a lock that stays, and a renewal that is gone one that ends.
  const end = processEndsIn(log, { ...breach, atMs }).findLast(
    ({ node }) => isClient(node) !== isWait,
  )
  if (end === undefined || foreign !== undefined) return undefined
  if (isWait ? factOf('service-granted') === undefined : factOf('lost') !== undefined)
    return undefined
  const last = past.findLast(
    (one) =>
      one.client === end.node &&
      one.sent.index < end.index &&
      !isFraming(one) &&
      (isWait || one.stage === 'work'),
  )
  if (last === undefined) return undefined
  const hasFailed = last.result === 'error' || last.seen === undefined
  const after = `${nameOfRequest(last)} ${hasFailed ? 'had failed' : `had returned ${last.reply}`}`
  return {
    requests: [last],
    fact: `${processName(end)} ended after ${after}, and sent nothing more`,
    repairs: isWait && hasFailed ? [UNTESTED_HINTS.keepDaemon] : [],
    ...(isWait && { excludesHints: true }),
  }
}
