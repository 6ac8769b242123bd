/** Selects the run that explains a difference. */

import { given } from '../../engine/plan/defaults.ts'
import { parsePlan } from '../../engine/plan/plan.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import type { Explanation } from '../../explain/answer/answer.ts'
import type { CheckDifference } from './differences.ts'
import type { LockCheck } from './lock-task.ts'

/** The plan to show for a difference: one that violates the guarantee now, or that did so when it was recorded. */
export const planToShow = (
  { files }: LockCheck,
  { file, counterexample }: CheckDifference,
): Plan | undefined => {
  const repeated = files.find(({ path }) => path === file)
  if (repeated?.recheck.outcome === 'still broken') return repeated.recheck.plan
  const shown = counterexample ?? repeated?.counterexample
  return shown && parsePlan(shown.plan)
}

/** What a check has found out about the violation in a difference. */
export const explanationOf = (
  { howItEnded: ending, repair, evidence }: CheckDifference,
  guarantee: string,
): Explanation => ({
  guarantee,
  ...given({ ending, repair, evidence }),
})
