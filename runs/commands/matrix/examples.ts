/** Scenarios and published sequences in which a lock fails, by fault class. They trigger failures that random faults rarely hit. */

import type { AnyAlgorithm } from '#algorithms'
import type { GuaranteeName } from '#checkers'
import type { FaultClass } from '../../plans/random/classes/index.ts'
import { drawPlan } from '../../plans/random/draw.ts'
import { usualClassesOf } from '../../plans/random/kinds.ts'
import { referenceOf } from '../../engine/plan/loaded.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { commandLine } from '../../engine/plan/repeat.ts'
import { run } from '../../engine/run/run-plan.ts'
import { planScenario, scenarios } from '../../plans/scenarios/index.ts'
import { planSequence, sequences } from '../../plans/published/index.ts'

/** A plan that was written by hand. */
interface HandMade {
  /** `scenario gc-pause`, `sequence A2.1`. */
  readonly name: string
  /** The command that runs it. */
  readonly command: string
  readonly plan: Plan
}

/** A guarantee that such a plan violates with the faults of one class. */
export interface Example extends HandMade {
  readonly fault: FaultClass
  readonly guarantee: GuaranteeName
}

const handMadeFor = (algorithm: AnyAlgorithm): readonly HandMade[] => {
  const played = scenarios.flatMap((scenario): readonly HandMade[] => {
    const { name } = scenario
    const plan = planScenario(scenario, algorithm, 0)
    const command = commandLine(['run', referenceOf(algorithm), '--scenario', name])
    return 'skip' in plan ? [] : [{ name: `scenario ${name}`, command, plan }]
  })
  const published = sequences.flatMap((sequence): readonly HandMade[] => {
    if (sequence.lock !== referenceOf(algorithm)) return []
    const { row } = sequence
    const command = commandLine(['run', '--sequence', row])
    return [{ name: `sequence ${row}`, command, plan: planSequence(sequence, 0) }]
  })
  return [...played, ...published]
}

/**
 * The same plan with the default parameters of the lock, and the servers and workload that the class uses. Only the
 * faults of this class remain.
 */
const restricted = (
  algorithm: AnyAlgorithm,
  plan: Plan,
  { name, owns, ownsClocks }: FaultClass,
): Plan => {
  const drawn = drawPlan(algorithm, 0, { under: name })
  const { progressWithinMs, services } = 'skip' in drawn ? drawPlan(algorithm, 0) : drawn
  const clocks = Object.entries(plan.clocks).filter(
    ([, clock]) => ownsClocks !== undefined && clock[ownsClocks] !== 0,
  )
  return {
    ...plan,
    parameters: {},
    store: {},
    progressWithinMs,
    services,
    faults: plan.faults.filter((fault) => owns(fault, plan)),
    clocks: Object.fromEntries(clocks),
  }
}

const violatedIn = (plan: Plan, algorithm: AnyAlgorithm): readonly GuaranteeName[] =>
  run(plan, { algorithm })
    .verdicts.filter(({ verdict }) => verdict === 'violated')
    .map(({ guarantee }) => guarantee)

/** Guarantees that the faults of the class violate in this plan, and that hold without them. */
const violatedBy = (
  algorithm: AnyAlgorithm,
  fault: FaultClass,
  plan: Plan,
): readonly GuaranteeName[] => {
  // Only the class `failover` draws other numbers of servers.
  if (plan.servers !== undefined && fault.name !== 'failover') return []
  const ofClass = restricted(algorithm, plan, fault)
  if (ofClass.faults.length === 0 && Object.keys(ofClass.clocks).length === 0) return []
  const anyway = violatedIn({ ...ofClass, faults: [], clocks: {} }, algorithm)
  return violatedIn(ofClass, algorithm).filter((guarantee) => !anyway.includes(guarantee))
}

/** Scenarios and sequences that violate guarantees. Drawn plans use TCP, so plans with another transport are left out. */
export const findExamples = (algorithm: AnyAlgorithm): readonly Example[] => {
  const all = handMadeFor(algorithm).filter(({ plan }) => plan.network.transport === undefined)
  return usualClassesOf([algorithm]).flatMap((fault) =>
    all.flatMap((one) =>
      violatedBy(algorithm, fault, one.plan).map((guarantee) => ({ ...one, fault, guarantee })),
    ),
  )
}
