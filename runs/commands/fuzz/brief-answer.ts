/** Makes only the counterexamples that a brief report needs: it tells one or two stories, and has a line for each other limit. */

import type { AnyAlgorithm } from '#algorithms'
import { HARMFUL } from '../../engine/endings/hold-readers.ts'
import type { Violation } from './smallest.ts'
import { decides } from '../../engine/run/outcome.ts'
import { campaignAnswer } from './fuzz-outcome.ts'
import type { FuzzResult } from './fuzz-request.ts'
import type { FuzzState, ShrunkViolation } from './fuzz-state.ts'

/** Turns violations into counterexamples, in the same order. */
export type Explain = (violations: readonly Violation[]) => Promise<readonly ShrunkViolation[]>

/** A violation that gets no repair and cannot decide the exit code, however it is shrunk. The coverage still counts it. */
const isAside = (algorithm: AnyAlgorithm, { ending, guarantee, asked }: Violation): boolean =>
  ending === undefined && !HARMFUL.includes(guarantee) && !decides(algorithm, guarantee, asked)

/** Whether a brief report of this result shows only counterexamples that are shrunk to the end. */
const isEnough = (result: FuzzResult): boolean => {
  const [top] = result.found
  // Without a defect or a limit at the top, and after errors of the lock, a report may show them all.
  if (top?.repair === undefined || campaignAnswer(result).hasOwnTrouble) return false
  // The table of several locks shows the first one that decides.
  return top.isRough !== true && result.found.find((one) => one.decides)?.isRough !== true
}

/**
 * The result of a campaign for a brief report. It has the defects, the limits and the exit code of the whole result: what may get another
 * name by shrinking is always shrunk to the end.
 */
export const briefResult = async (
  algorithm: AnyAlgorithm,
  state: FuzzState,
  explain: Explain,
): Promise<FuzzResult> => {
  const all = state.violations()
  const made = new Map<Violation, ShrunkViolation | undefined>()
  const resultWith = async (some: readonly Violation[], isBrief: boolean): Promise<FuzzResult> => {
    // The first one is the likely top of the report.
    const asked = some.map((one, index) => ({ ...one, mayBeRough: isBrief && index > 0 }))
    const explained = await explain(asked)
    for (const [index, one] of some.entries()) made.set(one, explained[index])
    return state.result(all.flatMap((one) => made.get(one) ?? []))
  }
  const brief = await resultWith(
    all.filter((one) => !isAside(algorithm, one)),
    true,
  )
  if (isEnough(brief)) return brief
  const isOpen = (one: ShrunkViolation | undefined): boolean =>
    one === undefined || 'isRough' in one
  return resultWith(
    all.filter((one) => isOpen(made.get(one))),
    false,
  )
}
