/** The advice on a failure of an operation. */

import type { CheckTarget } from '../diagnosis/observe-run.ts'
import type { Ending } from '../endings/endings.ts'
import type { Plan } from '../plan/plan.ts'
import type { Advised } from './advise.ts'

export const adviseOperation = (_target: CheckTarget, _plan: Plan, _ending: Ending): Advised => {
  const text = 'let the write itself check that it is still right'
  return { repair: { text, brief: text, page: 'fencing.md' } }
}
