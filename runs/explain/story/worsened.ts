/** How reports show a counterexample in a situation that the old version of a lock survived. */

import { isDefect } from '../../engine/endings/endings.ts'
import type { Failure } from './failure.ts'
import { capitalised } from './wording.ts'

export const worsenedSentence = (worsened: string): string => `${capitalised(worsened)}.`

/** Scenes scale with the lease and timeouts do not, so with another lease a situation is no longer quite the same. */
export const leaseChangeNote = (worsened: string): string =>
  `the lease has changed, so this may be a coincidence: ${worsened}`

/** Such a run may end like a known limitation. It is none, because the old version did not have it there. */
export const asRegression = <One extends Failure>(failure: One, worsened: string | undefined) =>
  worsened === undefined || isDefect(failure.ending?.name)
    ? failure
    : { ...failure, remarks: ['This is a regression.'] }
