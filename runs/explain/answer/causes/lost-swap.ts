/** lostSwap: a swap returns another value than the one that was read before, and the code goes on as if it had won. */

import { UNTESTED_HINTS } from '../../../engine/endings/hints.ts'
import { haveSameTarget, isSeenBefore, nameOfRequest } from './cause.ts'
import type { Cause } from './cause.ts'

export const lostSwap: Cause = ({ own, factOf, isWait }) => {
  const swap = own.findLast(({ stage }) => stage === 'acquire')
  if (isWait || swap?.verb !== 'GETSET' || swap.seen === undefined) return undefined
  const read = own.findLast(
    (one) => one.verb === 'GET' && haveSameTarget(one, swap) && isSeenBefore(one, swap),
  )
  if (read === undefined || read.reply === swap.reply || !factOf('granted')) return undefined
  return {
    requests: [read, swap],
    fact: `${nameOfRequest(swap)} returned ${swap.reply}, not the ${read.reply} that ${nameOfRequest(read)} had read, and ${swap.client} began its work`,
    repairs: [UNTESTED_HINTS.compareSwapped],
    excludesHints: true,
  }
}
