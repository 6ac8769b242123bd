/** deadlock-freedom for a single permit: the other permits of a semaphore keep clients going, so no wait is long. */

import type { FactEvent, FactOf } from '#sim'
import type { Finding, RunEnd, RunHeader } from './checker.ts'
import { serviceGrantOf } from './history.ts'
import { inTraceOrder, violated } from './verdict.ts'
import { inMs } from './words.ts'

/** An attempt that has not ended, and the most other attempts and holds that it has met at once. */
interface Attempt {
  readonly asked: FactEvent
  rivalsMax: number
}

/** An acquire that blocks for this long, or for half a lease, has waited for a permit. */
const WAITED_MS = 5_000

/**
 * Finds a client that was refused or had to wait, although too few others asked or worked to use up the permits, while the servers had kept one for
 * longer than the bound after its hold had ended.
 */
export const findLeakedPermit = (
  facts: readonly FactEvent[],
  { permits = 1, leaseMs = Infinity, progressWithinMs }: RunHeader,
  { faultsOverAtMs }: RunEnd,
): Finding | undefined => {
  const attempts = new Map<string, Attempt>()
  const grants = new Map<string, FactOf<'service-granted'>>()
  const endedMs = new Map<string, number>()
  const leave = (hold: string, { atMs }: FactEvent): void => {
    attempts.delete(hold)
    endedMs.set(hold, atMs)
  }
  const leakAt = (answer: FactOf<'denied' | 'granted'>): Finding | undefined => {
    const { asked, rivalsMax = permits } = attempts.get(answer.hold) ?? {}
    if (asked === undefined || rivalsMax >= permits) return undefined
    const isRefused = answer.kind === 'denied'
    if (!isRefused && answer.atMs - asked.atMs < Math.min(WAITED_MS, leaseMs / 2)) return undefined
    for (const [hold, grant] of grants) {
      const keptMs =
        asked.atMs - Math.max(endedMs.get(hold) ?? Infinity, grant.atMs, faultsOverAtMs)
      if (keptMs < progressWithinMs) continue
      const kept = `a permit that nobody used was kept for ${inMs(keptMs)} (allowed: ${inMs(progressWithinMs)})`
      const proof = [
        serviceGrantOf(grant),
        `By ${inMs(asked.atMs)}, ${kept}.`,
        `${answer.node} ${isRefused ? 'was refused' : 'had to wait'}, because ${grant.client} had left a permit behind.`,
      ]
      const events = inTraceOrder(facts, [grant, asked, answer])
      return violated(kept, { violations: 1 }, { events, proof })
    }
    return undefined
  }
  for (const event of facts) {
    switch (event.kind) {
      case 'acquiring':
        attempts.set(event.hold, { asked: event, rivalsMax: 0 })
        for (const one of attempts.values())
          one.rivalsMax = Math.max(one.rivalsMax, attempts.size - 1)
        break
      case 'granted':
      case 'denied': {
        const leak = leakAt(event)
        if (leak !== undefined) return leak
        if (event.kind === 'denied') leave(event.hold, event)
        break
      }
      case 'released':
        leave(event.hold, event)
        break
      case 'crashed':
        for (const [hold, { asked }] of attempts) if (asked.node === event.node) leave(hold, event)
        break
      case 'service-granted':
        grants.set(event.hold, event)
        break
      case 'service-revoked':
        grants.delete(event.hold)
        break
      default:
    }
  }
  return undefined
}
