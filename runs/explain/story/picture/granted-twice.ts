/** The periods in which the servers had granted the lock to two holds at once. */

import type { Picture } from './picture.ts'
import type { Span } from './span.ts'

/** These periods, in order. None unless the checker agrees. */
export const doubleGrantsIn = ({ verdicts, grants }: Picture): readonly Span[] => {
  const isViolated = verdicts.some(
    ({ guarantee, verdict }) => guarantee === 'exclusion/service' && verdict === 'violated',
  )
  if (!isViolated) return []
  let grantedUntilMs = -Infinity
  return grants.flatMap(({ fromMs, toMs }) => {
    const both = { fromMs, toMs: Math.min(toMs, grantedUntilMs) }
    grantedUntilMs = Math.max(grantedUntilMs, toMs)
    return both.fromMs < both.toMs ? [both] : []
  })
}
