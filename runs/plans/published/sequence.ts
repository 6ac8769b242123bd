/** The contract of a sequence: one published fault sequence of one lock, as a plan with its expected verdicts. */

import type { GuaranteeName, VerdictName } from '#checkers'
import type { PlanInput } from '../../engine/plan/plan.ts'

/** The plan of a sequence without its lock: complete, or a scenario and the differences from it. */
export type SequencePlan = Omit<PlanInput, 'format' | 'algorithm' | 'seed' | 'drawn'>

/** Expected verdicts by guarantee. Guarantees that are left out are not checked. */
export type Shows = { readonly [Guarantee in GuaranteeName]?: VerdictName }

/** The same case with the defect repaired. */
interface Repair {
  /** The repair, in words. */
  readonly how: string
  /** Another lock, if the repair is to use one. */
  readonly lock?: string
  readonly plan: SequencePlan
  readonly shows: Shows
}

/** A published fault sequence. */
export interface Sequence {
  /** Its number in the collection, e.g. `A2.1`. */
  readonly row: string
  /** What happens, in one sentence without a full stop. */
  readonly tells: string
  readonly lock: string
  readonly plan: SequencePlan
  readonly shows: Shows
  readonly repaired?: Repair
  /** Anything else that a reader should know. */
  readonly note?: string
}

/** The sequences of one section of the sources. */
export interface SequenceSection {
  readonly section: string
  readonly title: string
  readonly sequences: readonly Sequence[]
}

/** Defines the sequences of one section. */
export const defineSequences = (
  section: string,
  title: string,
  sequences: readonly Sequence[],
): SequenceSection => ({ section, title, sequences })

/** The same plan with some parameters of the lock changed or added. */
export const withParameters = (
  plan: SequencePlan,
  parameters: NonNullable<SequencePlan['parameters']>,
): SequencePlan => ({ ...plan, parameters: { ...plan.parameters, ...parameters } })
