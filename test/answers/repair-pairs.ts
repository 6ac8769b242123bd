/** Locks with a defect, each with its repair. */

import type { GuaranteeName } from '#checkers'
import { REPORTED } from './known/reported.ts'
import { savedFile } from './saved-file.ts'
import type { SavedPlan } from './saved-file.ts'

export const PAIRS = [
  ...REPORTED.flatMap(({ lock, defects = '' }) => {
    const repaired = lock.replace('#published', '#repaired')
    const isPair = repaired !== lock && REPORTED.some((other) => other.lock === repaired)
    return isPair ? [{ published: lock, repaired, defect: defects }] : []
  }),
  { published: 'plain-del.sim.mjs', repaired: 'renewing.sim.mjs', defect: 'ends-other' },
  { published: 'bare-pexpire.sim.mjs', repaired: 'renewing.sim.mjs', defect: 'renews-other' },
]

/** By published lock, the plan that tells it from its repair. */
export const savedRepairs = savedFile<{ guarantee: GuaranteeName; plan: SavedPlan }>('repairs')
