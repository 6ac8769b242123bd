/** The contract of a mutant: one line of a lock or a service made wrong on purpose, and the run that detects it. */

import type { GuaranteeName } from '#checkers'
import type { PlanInput } from '../../../runs/engine/plan/plan.ts'

/** Values of a lock's parameters, as a plan has them. */
type Settings = Readonly<Record<string, number | boolean | string>>

/** Runs of one lock under one fault class, until the guarantee is violated. */
export interface CampaignProbe {
  readonly lock: string
  readonly under: string
  readonly guarantee: GuaranteeName
  readonly parameters?: Settings
  readonly fencing?: 'off' | 'writes' | 'all' | 'compare'
}

/** One run of a lock in a scenario. */
export interface ScenarioProbe {
  readonly lock: string
  readonly scenario: string
  readonly guarantee: GuaranteeName
  readonly parameters?: Settings
  readonly fencing?: 'off' | 'writes' | 'all' | 'compare'
}

/** A published sequence, or its repaired form, that must give other verdicts than listed. */
interface SequenceProbe {
  readonly sequence: string
}

/** A separate plan. */
export interface PlanProbe {
  readonly lock: string
  readonly plan: Omit<PlanInput, 'format' | 'algorithm'>
  readonly guarantee: GuaranteeName
}

/** The runs that detect a mutant. */
export type Probe = CampaignProbe | ScenarioProbe | SequenceProbe | PlanProbe

export interface Mutant {
  /** What is wrong, in a few words. */
  readonly fault: string
  /** The source file, e.g. `algorithms/redis/redlock.ts`. */
  readonly file: string
  /** A piece of one line that occurs exactly once in the source file and in its compiled file. */
  readonly find: string
  readonly replace: string
  readonly probe: Probe
}

/** A mutant that no run can distinguish from the original, with the reason. */
interface EquivalentMutant extends Omit<Mutant, 'probe'> {
  readonly equivalent: string
}

export type AnyMutant = Mutant | EquivalentMutant
