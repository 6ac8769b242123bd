/** The common part of exclusion/belief and exclusion/validity: the intervals in which clients rely on their grants. */

import type { FactKind } from '#sim'
import type { Judgement, RunHeader, SharedHistory } from './checker.ts'
import { grantOf, lifeOf } from './history.ts'
import { watchIntervals } from './intervals.ts'
import type { Overlap } from './intervals.ts'
import { overlapVerdict } from './overlap-verdict.ts'

/** The kinds of facts that belief begins and ends with. */
export const BELIEF_KINDS: readonly FactKind[] = [
  'granted',
  'releasing',
  'lost',
  'validity-ended',
  'crashed',
]

/**
 * Checks the intervals [granted, min(releasing, lost, crashed)], which also end at validity-ended if `cutAtValidityEnd` is set.
 * A paused client still believes that it holds the lock.
 */
export const checkBelief = (
  { facts, clients }: SharedHistory,
  cutAtValidityEnd: boolean,
  harm: (overlap: Overlap) => string,
  header: RunHeader,
): Judgement => {
  const intervals = watchIntervals(header)
  const validityEnded = new Set<string>()
  return {
    see(event) {
      switch (event.kind) {
        case 'granted':
          // The validity may have ended before acquire returns the grant. Such a grant never counts.
          if (validityEnded.size === 0 || !validityEnded.has(event.hold)) {
            intervals.begin(event.node, event.hold, event)
          }
          break
        case 'releasing':
        case 'lost':
          intervals.end(event.node, event.hold, event)
          break
        case 'validity-ended':
          if (!cutAtValidityEnd) break
          validityEnded.add(event.hold)
          intervals.end(event.node, event.hold, event)
          break
        case 'crashed':
          intervals.endClient(event.node, event)
          break
        default:
      }
    },
    end: (end) =>
      overlapVerdict(intervals, clients, end, {
        noun: 'hold',
        story: ({ earlier, later }) => [
          ...lifeOf(facts, earlier.client, earlier.hold, later.from),
          grantOf(facts, later.client, later.hold),
        ],
        harm,
      }),
  }
}
