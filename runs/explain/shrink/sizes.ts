/** The size of a counterexample: what a reader has to keep in mind. */

import { groupsOf } from '../../engine/plan/lock-setup.ts'
import type { RunResult } from '../../engine/run/run-plan.ts'

/** The counted parts, the most important first. */
export const SIZES = ['faults', 'clients', 'rounds', 'servers', 'events'] as const

/** The size of a plan and of its run. */
export type Size = Readonly<Record<(typeof SIZES)[number], number>>

export const sizeOf = ({ plan, algorithm, events }: RunResult): Size => ({
  faults: plan.faults.length,
  clients: plan.clients,
  rounds: plan.rounds,
  servers: groupsOf(algorithm, plan.servers).flatMap(({ nodes }) => nodes).length,
  events,
})
