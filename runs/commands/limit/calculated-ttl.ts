/** The TTL for a lock in which no parameter sets it, such as real code: calculated from runs with the TTL that it has. */

import { LATENCY_MS } from './pause-answer.ts'
import type { BreakingPause, TtlAnswer } from './pause-answer.ts'
import type { PauseRuns } from './pause-runs.ts'

const SECOND_MS = 1_000
/** The grant, the read and its answer, and the write. */
const MESSAGES_OF_HOLD = 4

/** A lease must outlast the pause, and the longest time for which its holder relies on it without a renewal. */
export const calculatedTtl = (
  runs: PauseRuns,
  { ms, how, renewedLeaseMs }: BreakingPause,
): TtlAnswer => {
  const { leaseMs, renews, workMs, longestMs, careful } = runs.setup
  if (how === 'other') return { outcome: ms <= longestMs ? 'none-helps' : 'nothing-to-set' }
  if (how !== 'expired' || (renews && ms === 0)) {
    return ms <= longestMs
      ? {
          outcome: 'untested',
          why: 'it loses the lock for another reason than the length of its TTL',
        }
      : { outcome: 'nothing-to-set' }
  }
  // The shortest pause shows that time, unless the lease is too short for the work.
  const isCut = !renews && (ms === 0 || careful)
  const usedMs = Math.max(
    (renewedLeaseMs ?? leaseMs) - ms,
    isCut ? workMs + MESSAGES_OF_HOLD * LATENCY_MS : 0,
  )
  const ttlMs = SECOND_MS * (Math.floor((longestMs + usedMs) / SECOND_MS) + 1)
  return { outcome: 'calculated', ttlMs, renewalMs: renews ? runs.renewalMs : undefined }
}
