/** The server's clock as SQL shows it: with microseconds, which a `Date` of JavaScript loses. */

import type { SqlState } from '../../../services/sql/memory.ts'
import { inMicros } from './values/times.ts'

/**
 * Simulated time moves in steps of 125 µs, and the server reads its clock within a step. The offset is always the same, so durations stay
 * exact, and a saved plan meets the end of a lease as it always has.
 */
const OFFSET_MS = 0.017
/** clock_timestamp() stays within the step. */
const AHEAD_MAX_MS = 0.1

/** A time of the wall clock as a `timestamptz`. */
export const timeAt = ({ options }: SqlState, wallMs: number): number =>
  inMicros(options.epochMs + wallMs + OFFSET_MS)

/** Each call takes a microsecond. */
export const nextTimestamp = (state: SqlState): number => {
  const now = timeAt(state, state.wallMs())
  const next = (state.lastTimestamp ?? -Infinity) + 0.001
  return (state.lastTimestamp = inMicros(Math.min(Math.max(now, next), now + AHEAD_MAX_MS)))
}
