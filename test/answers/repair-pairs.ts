/** Locks with a defect, each with its repair. */

import type { GuaranteeName } from '#checkers'
import { locksim } from '../helpers/on-a-page.ts'
import { referenceIn, unwrapped } from './answer-of.ts'
import { REPORTED } from './known/reported.ts'
import { savedFile } from './saved-file.ts'
import type { SavedPlan } from './saved-file.ts'

/** The number of plans in a comparison. */
export type DiffRuns = Readonly<Record<'model' | 'realCode', number>>

export const FULL_RUNS: DiffRuns = { model: 600, realCode: 200 }

/** Runs the command `diff` on two locks of the table. */
export const diffWith =
  ({ model, realCode }: DiffRuns) =>
  async (before: string, after: string, ...options: readonly string[]) => {
    const runs = String(after.includes('.sim.') ? realCode : model)
    const words = [
      'diff',
      referenceIn(before),
      referenceIn(after),
      '--runs',
      runs,
      '--workers',
      '1',
    ]
    const { code, out } = await locksim([...words, ...options])
    return { code, out: unwrapped(out) }
  }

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
