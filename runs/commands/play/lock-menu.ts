/** What a page offers for a lock: the scenarios and the classes of random faults that apply to it. */

import type { AnyAlgorithm } from '#algorithms'
import { drawPlan } from '../../plans/random/draw.ts'
import { usualClassesOf } from '../../plans/random/kinds.ts'
import { referenceOf } from '../../engine/plan/loaded.ts'
import type { RunKind } from '../../engine/plan/run-kinds.ts'
import { planScenario, scenarios } from '../../plans/scenarios/index.ts'
import { workloadOf } from '../../engine/workloads/index.ts'

/** A name with an explanation. */
export interface Choice {
  readonly name: string
  readonly summary: string
}

/** A lock to choose. */
export interface LockChoice extends Choice {
  readonly kind: RunKind
  readonly scenarios: readonly Choice[]
  /** Classes of random faults. */
  readonly classes: readonly Choice[]
}

const choiceOf = ({ name, summary }: Choice): Choice => ({ name, summary })

/** The choices for a lock. Its name is the one that plans use. */
export const lockChoiceOf = (algorithm: AnyAlgorithm): LockChoice => ({
  name: referenceOf(algorithm),
  summary: algorithm.summary,
  kind: workloadOf(algorithm).kind,
  scenarios: scenarios
    .filter((scenario) => !('skip' in planScenario(scenario, algorithm, 0)))
    .map(choiceOf),
  classes: usualClassesOf([algorithm])
    .filter(({ name }) => !('skip' in drawPlan(algorithm, 0, { under: name })))
    .map(choiceOf),
})
