/** Prepared plans in which a lock fails, by fault class. They trigger failures that random faults rarely or never hit. */

import type { AnyAlgorithm } from '#algorithms'
import type { GuaranteeName } from '#checkers'
import { SimulationError } from '#sim'
import type { FaultClass } from '../../plans/random/classes/index.ts'
import { drawPlan } from '../../plans/random/draw.ts'
import { usualClassesOf } from '../../plans/random/kinds.ts'
import { referenceOf } from '../../engine/plan/loaded.ts'
import type { Plan, Skip } from '../../engine/plan/plan.ts'
import { commandLine } from '../../engine/plan/repeat.ts'
import { run } from '../../engine/runner/runner.ts'
import { planScenario, scenarios } from '../../plans/scenarios/index.ts'
import { planSequence, sequences } from '../../plans/published/index.ts'
import { cellCommand, isBad } from '../../plans/table/table-row.ts'
import type { LockRow } from '../../plans/table/table-row.ts'

/** A plan that was written by hand. */
interface HandMade {
  /** `scenario gc-pause`, `sequence A2.1`, `column late-write`. */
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

const behindCells = (row: LockRow | Skip | undefined): readonly HandMade[] =>
  row === undefined || 'skip' in row
    ? []
    : row.cells.filter(isBad).flatMap(({ column, plan }) => {
        const command = cellCommand(row.lock, { column })
        return plan === undefined ? [] : [{ name: `column ${column.name}`, command, plan }]
      })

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

/** An error of the lock's code is no violation; the random runs and the table report those. */
const violatedIn = (plan: Plan, algorithm: AnyAlgorithm): readonly GuaranteeName[] => {
  try {
    return run(plan, { algorithm }).verdicts.flatMap(({ guarantee, verdict }) =>
      verdict === 'violated' ? guarantee : [],
    )
  } catch (error) {
    if (error instanceof SimulationError) return []
    throw error
  }
}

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
  const violated = violatedIn(ofClass, algorithm)
  if (violated.length === 0) return []
  const anyway = violatedIn({ ...ofClass, faults: [], clocks: {} }, algorithm)
  // The command of the example runs the whole plan, so that must show the violation, too.
  const shown = violatedIn(plan, algorithm)
  return violated.filter((guarantee) => shown.includes(guarantee) && !anyway.includes(guarantee))
}

/**
 * Scenarios, sequences and plans of the lock's row in the table that violate guarantees. Drawn plans use TCP, so plans with another
 * transport are left out.
 */
export const findExamples = (algorithm: AnyAlgorithm, row?: LockRow | Skip): readonly Example[] => {
  const all = [...handMadeFor(algorithm), ...behindCells(row)].filter(
    ({ plan }) => plan.network.transport === undefined,
  )
  return usualClassesOf([algorithm]).flatMap((fault) =>
    all.flatMap((one) =>
      violatedBy(algorithm, fault, one.plan).map((guarantee) => ({ ...one, fault, guarantee })),
    ),
  )
}
