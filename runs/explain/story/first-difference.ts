/** The time from which on two runs differ, for showing them one below the other. */

import { FACT_KINDS } from '#sim'
import type { TraceEvent } from '#sim'

/** What a plan says about a fault is not part of what happened. */
const ANNOUNCEMENTS: readonly TraceEvent['kind'][] = ['fault-began', 'fault-ended']

const KINDS = new Set<TraceEvent['kind']>(
  FACT_KINDS.filter((kind) => !ANNOUNCEMENTS.includes(kind)),
)

interface Line {
  readonly atMs: number
  readonly text: string
}

/** The facts of a run, those of one instant in alphabetical order: their order among each other means nothing. */
const linesOf = (events: readonly TraceEvent[]): readonly Line[] =>
  events
    .filter(({ kind }) => KINDS.has(kind))
    // Only full traces have the clocks of the nodes.
    .map(({ wallMs: _wallMs, ...fact }) => ({ atMs: fact.atMs, text: JSON.stringify(fact) }))
    .toSorted((one, other) => one.atMs - other.atMs || (one.text < other.text ? -1 : 1))

/** The time of the first fact that differs between two runs, apart from the announcement of faults; undefined if there is none. */
export const firstDifferenceMs = (
  one: readonly TraceEvent[],
  other: readonly TraceEvent[],
): number | undefined => {
  const [left, right] = [linesOf(one), linesOf(other)]
  const index = left.findIndex(({ text }, at) => text !== right[at]?.text)
  const first = index === -1 ? left.length : index
  const times = [left[first], right[first]].flatMap((line) => line?.atMs ?? [])
  return times.length === 0 ? undefined : Math.min(...times)
}
