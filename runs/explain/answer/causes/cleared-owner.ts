/** clearedOwner: a release lacks its owner value, after the release of another job of its process has ended during its hold. */

import { processOf } from '../../../engine/endings/hindrances.ts'
import { HINTS } from '../../../engine/endings/hints.ts'
import { effectOf } from '../../../engine/requests/deciding-requests.ts'
import { nameOfRequest } from './cause.ts'
import type { Cause } from './cause.ts'
import { carries, storedBy } from './owner-values.ts'

export const clearedOwner: Cause = ({ log, past, own, breach, isWait, takeOf, factOf }) => {
  const [take, releasing] = [takeOf(), factOf('releasing')]
  if (!isWait || breach.stage !== 'release' || !take || !releasing) return undefined
  const { plan } = log.result
  const sent = own.filter(({ stage }) => stage === 'release')
  const earlier = past.findLast(
    (one) =>
      one.stage === 'release' &&
      effectOf(one) === 'frees' &&
      processOf(plan, one.client) === processOf(plan, take.client) &&
      one.done.index < take.done.index,
  )
  const endMs = (earlier && factOf('released', earlier.hold)?.atMs) ?? -Infinity
  if (earlier === undefined || endMs < take.atMs || endMs > releasing.atMs) return undefined
  const theirs = storedBy(takeOf(earlier.hold))
  const mine = storedBy(take).filter((value) => !theirs.includes(value))
  const isSent = sent.some((one) => mine.some((value) => carries(one, value)))
  if (mine.length === 0 || isSent || sent.some(({ result }) => result === 'error')) return undefined
  const what = sent.length === 0 ? 'sent no request' : 'did not send its owner value'
  return {
    requests: [take, earlier],
    fact: `${earlier.client} got the reply to its ${nameOfRequest(earlier)} only after ${take.client}, a job of the same process, had asked for the lock; the release of ${take.client} then ${what}`,
    repairs: [HINTS.keepValue],
  }
}
