/** A failing run, as every search returns it. Shrinking and advice turn it into a `Finding`. */

import type { GuaranteeName } from '#checkers'
import type { Ending, EndingName } from '../../engine/endings/endings.ts'
import type { Plan } from '../../engine/plan/plan.ts'

/** How a violation is to be named. */
export interface Diagnosis {
  readonly ending: Ending
  /** A plan that shows it: the given one, or one with fewer faults. */
  readonly plan: Plan
  /** What a run of that plan looks like. It is a defect even if the ending is a limit, when only this limit brings it about. */
  readonly looksLike: Ending
}

export interface FailingRun {
  readonly guarantee: GuaranteeName
  readonly plan: Plan
  /** Its defect or limit, which shrinking preserves. Left out if only the guarantee counts. */
  readonly ending?: EndingName
  /** How the search has found that name. Left out for the limit of a lock in a random run, which is diagnosed only if it is reported. */
  readonly diagnosis?: Diagnosis | undefined
  /** For a random run: its number in the campaign, counted from 0. */
  readonly run?: number
  /** For a systematic run beyond the first level: its rank in the search. */
  readonly rank?: number
  /** For a defect in a systematic run: its rule, stage and trouble. */
  readonly key?: string
  /** Whether it did no harm, so that it counts only if it is a defect. */
  readonly isDefectOnly?: boolean
}

/** A wrong clock counts as a fault. */
export const countFaults = ({ plan }: Pick<FailingRun, 'plan'>): number =>
  plan.faults.length + Object.keys(plan.clocks).length

/** All that is compared of a failure. Its plan aims at the requests of one version, and means nothing for another. */
export interface NamedFailure {
  readonly guarantee: string
  readonly ending?: EndingName | undefined
}

export const hasFailure = (failures: readonly NamedFailure[], one: NamedFailure): boolean =>
  failures.some(({ guarantee, ending }) => guarantee === one.guarantee && ending === one.ending)

/** The failures without those that a race may explain: it shows under most other faults, too. */
export const withoutShadowed = <One extends NamedFailure>(all: readonly One[]): readonly One[] =>
  all.filter((one) => one.ending === 'race' || !hasFailure(all, { ...one, ending: 'race' }))
