/** Estimates before a run whether its clients and rounds need more events than it may have. */

import { countOf } from '#checkers'
import type { Plan } from './plan.ts'
import { totalWorkMs } from './work.ts'

/** Acquire, read, write and release, each with its reply. */
const EVENTS_PER_HOLD = 8
/** A run with a lower limit is over too soon for a warning to help. */
const SLOW_EVENTS = 1_000_000

/** Why the run will be slow, and probably cut off; undefined for a plan of an ordinary size. */
export const oversizedText = ({
  clients,
  rounds,
  workload,
  network,
  horizonMs,
  eventsMax,
}: Plan): string | undefined => {
  const lengthMs = Math.min(horizonMs, clients * totalWorkMs(workload, rounds))
  // Half of the clients wait, on average. Each attempt takes three events, and one and a half times `retryMs`.
  const waiting =
    ((clients - 1) * lengthMs) / Math.max(1, workload.retryMs + network.latencyMs.maxMs)
  const events = clients * rounds * EVENTS_PER_HOLD + waiting
  return events > eventsMax && eventsMax >= SLOW_EVENTS
    ? `${countOf(clients, 'client')} with ${countOf(rounds, 'round')} will probably be stopped at ${countOf(eventsMax, 'event')}, which can take minutes; use fewer, or raise eventsMax in the plan`
    : undefined
}
