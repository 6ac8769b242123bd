/** The parts of a belief: true while the servers had granted the lock to this hold, and false otherwise. */

import type { Belief } from './holds.ts'
import type { Span } from './span.ts'

export interface BeliefPart extends Span {
  readonly isTrue: boolean
  /** Whether an earlier part was true. */
  readonly wasTrue: boolean
  /** Whether the client holds the lock as a reader. */
  readonly isShared?: boolean | undefined
}

/** A belief, cut where it becomes false or true again. */
export const beliefParts = ({ fromMs, toMs, truths, isShared }: Belief): readonly BeliefPart[] => {
  const parts: BeliefPart[] = []
  let atMs = fromMs
  for (const [index, truth] of truths.entries()) {
    const wasTrue = index > 0
    if (truth.fromMs > atMs) {
      parts.push({ fromMs: atMs, toMs: truth.fromMs, isTrue: false, wasTrue })
    }
    parts.push({ ...truth, isTrue: true, wasTrue, isShared })
    atMs = truth.toMs
  }
  if (atMs < toMs) parts.push({ fromMs: atMs, toMs, isTrue: false, wasTrue: truths.length > 0 })
  return parts
}
