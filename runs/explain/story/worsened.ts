/** How reports show a counterexample in a situation that the old version of a lock survived. */

import { isDefect } from '../../engine/endings/endings.ts'
import { omitted } from '../../engine/plan/defaults.ts'
import type { Failure } from './failure.ts'
import { capitalised } from './wording.ts'

export const worsenedSentence = (worsened: string): string => `${capitalised(worsened)}.`

/** Such a run may end like a known limitation. It is none, and the repair for that limitation would not undo the edit. */
export const asRegression = <One extends Failure>(failure: One, worsened: string | undefined) =>
  worsened === undefined || isDefect(failure.ending?.name)
    ? failure
    : { ...omitted(failure, 'repair'), remarks: ['This is a regression.'] }
