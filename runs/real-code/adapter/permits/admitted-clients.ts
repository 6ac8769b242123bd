/** Measures how many clients real code admits at once. */

import type { FactEvent } from '#sim'
import { Runner } from '../../../engine/runner/runner.ts'
import { tryTrial } from '../../../engine/runner/trial.ts'
import { PERMITS_MAX } from '../module-exports.ts'
import { realLock, withoutOwnWork } from '../real-lock.ts'
import type { RealLock } from '../real-lock.ts'

/** Enough for an acquire with a new connection and a dozen requests. */
export const IN_TURN_MS = 40
/** A client that gets in later than this has waited for a lease to end. */
const PROMPT_MS = 4 * IN_TURN_MS
const RETRY_MS = 5

/** The facts of a run in which clients ask `gapMs` apart, and work until all have had their chance. */
export const askInTurn = (
  lock: RealLock,
  clients: number,
  gapMs = IN_TURN_MS,
): readonly FactEvent[] => {
  const facts: FactEvent[] = []
  const startMs = Array.from({ length: clients }, (_, index) => index * gapMs)
  const workMs = clients * gapMs + PROMPT_MS
  // The last client only keeps the run going, for a release that does not wait for its request.
  const horizonMs = 3 * workMs
  tryTrial(
    new Runner(realLock(withoutOwnWork(lock))),
    {
      clients: clients + 1,
      workload: { startMs: [...startMs, 2 * horizonMs], workMs, retryMs: RETRY_MS },
      network: { latencyMs: { minMs: 1, maxMs: 1 } },
      horizonMs,
    },
    { fact: (fact) => void facts.push(fact) },
  )
  return facts
}

/** The grants before the first one has ended. */
const admittedOf = (lock: RealLock, clients: number): number => {
  let admitted = 0
  for (const fact of askInTurn(lock, clients)) {
    const hasExpired = fact.kind === 'service-revoked' && fact.cause === 'expired'
    if (fact.kind === 'releasing' || hasExpired) break
    if (fact.kind === 'granted' && fact.atMs < admitted * IN_TURN_MS + PROMPT_MS) admitted++
  }
  return admitted
}

/** How many clients get in if they ask one after the other; Infinity if none is refused, 0 if even the first one is slow. */
export const measureAdmitted = (lock: RealLock, expected: number): number => {
  for (const clients of [expected + 1, PERMITS_MAX + 2]) {
    const admitted = admittedOf(lock, clients)
    if (admitted < clients) return admitted
  }
  return Infinity
}

/** The line to declare, if a lock admits a certain number of clients, and more than one. */
export const undeclaredPermits = (lock: RealLock): string | undefined => {
  if (lock.semaphore !== undefined || lock.form.loadsBroken !== true || lock.settings !== undefined)
    return undefined
  const admits = measureAdmitted(lock, 1)
  return admits > 1 && admits <= PERMITS_MAX
    ? `It admits ${admits} holders and refuses the next. If it is a semaphore, say so in the module:\nexport const locksim = { permits: ${admits} }`
    : undefined
}
