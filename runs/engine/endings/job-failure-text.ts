/** The failure of an operation in words. */

import type { AnyAlgorithm } from '#algorithms'
import type { Ending } from './endings.ts'
import { FORGETS_UNKNOWN } from './job-endings.ts'
import { endingText } from './limit-ways.ts'

/** For example, "your data go wrong when a clock jumps". */
export const jobFailureText = (lock: AnyAlgorithm, guarantee: string, ending: Ending): string => {
  if (ending.forgetsUnknown === true) return FORGETS_UNKNOWN
  const stuck =
    ending.way === 'job-deadlock' ? 'your jobs deadlock in PostgreSQL' : 'your jobs get stuck'
  const harm = guarantee === 'progress' ? stuck : 'your data go wrong'
  return `${harm} ${ending.name === 'race' ? 'although' : 'when'} ${endingText(lock, ending)}`
}
