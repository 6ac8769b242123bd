/** The holds of a read/write lock: two of them conflict unless both are shared. */

import type { FactEvent } from '#sim'
import type { RunHeader } from './checker.ts'

/** The header with the shared holds of a whole run. An attempt that never returned the lock may have been that of a reader. */
export const withSharedHolds = (header: RunHeader, facts: readonly FactEvent[]): RunHeader => {
  const exclusive = new Set(
    facts.flatMap((one) => (one.kind === 'granted' && one.shared !== true ? one.hold : [])),
  )
  return { ...header, isShared: (hold) => !exclusive.has(hold) }
}

/** Whether two holds may have the lock together, and in any order. */
export const areBothShared = ({ isShared }: RunHeader, one: string, other: string): boolean =>
  isShared !== undefined && isShared(one) && isShared(other)
