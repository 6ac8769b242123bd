/** The periods in which the servers had granted the lock to two holds at once, unless both were readers. */

import type { Picture } from './picture.ts'
import type { Span } from './span.ts'

/** These periods, in order. None unless the checker agrees. */
export const doubleGrantsIn = ({ verdicts, grants, beliefs }: Picture): readonly Span[] => {
  const isViolated = verdicts.some(
    ({ guarantee, verdict }) => guarantee === 'exclusion/service' && verdict === 'violated',
  )
  if (!isViolated) return []
  // As for the checker, an attempt that never returned the lock may have been that of a reader.
  const hasReaders = beliefs.some(({ isShared }) => isShared)
  const writers = new Set(beliefs.flatMap(({ hold, isShared }) => (isShared ? [] : hold)))
  let [grantedUntilMs, exclusiveUntilMs] = [-Infinity, -Infinity]
  return grants.flatMap(({ hold, fromMs, toMs }) => {
    const isExclusive = !hasReaders || writers.has(hold)
    const both = { fromMs, toMs: Math.min(toMs, isExclusive ? grantedUntilMs : exclusiveUntilMs) }
    grantedUntilMs = Math.max(grantedUntilMs, toMs)
    if (isExclusive) exclusiveUntilMs = Math.max(exclusiveUntilMs, toMs)
    return both.fromMs < both.toMs ? [both] : []
  })
}
