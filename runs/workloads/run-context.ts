/** What a workload gets from a run, and how it follows the servers. */

import type { Fencing } from '#algorithms'
import { SimulationError } from '#sim'
import type { FactEvent, Node, Observer, Origin, Process, Stream, World } from '#sim'
import type { LockWithClients } from '../plan/lock-setup.ts'
import type { Plan } from '../plan/plan.ts'
import type { WorkloadSettings } from '../plan/workload-settings.ts'

/** A plan with all names looked up. */
export interface ResolvedPlan extends LockWithClients {
  readonly plan: Plan
  readonly fencing: Fencing
  readonly settings: WorkloadSettings | undefined
}

/** What a workload gets from the run. */
export interface RunContext {
  readonly world: World
  readonly resolved: ResolvedPlan
  /** The nodes of the clients, in order. */
  readonly clients: readonly Node[]
  /** The typed clients of the services that the algorithm needs, for one life of a process on this node. */
  readonly services: (node: Node) => unknown
  /** A random stream of a client, by its kind. */
  readonly stream: (kind: string, client: string) => Stream
}

/** A workload in one run: created after the servers, started after the faults are armed. It may observe the servers. */
export interface RunningWorkload extends Partial<Omit<Observer, 'fact' | 'record'>> {
  begin(): void
  /** A fact was stated. */
  saw?(event: FactEvent): void
  /** No client will do anything any more. */
  deserted?(): void
}

/** The origin before a client does anything. */
export const IDLE: Origin = { client: '', hold: '', activity: 'opening' }

/** When the client with this index begins; the last time applies to all further clients. */
export const startOf = (startMs: readonly number[], index: number): number =>
  startMs[Math.min(index, startMs.length - 1)] as number

/** Checks that a function of a lock returned a generator. JavaScript code may return anything. */
export const checkedGenerator = <Answer>(
  name: string,
  returned: Process<Answer>,
): Process<Answer> => {
  const { next } = (returned ?? {}) as Partial<Process<Answer>>
  if (typeof next === 'function') return returned
  throw new SimulationError(
    `${name} is not a generator function; write \`*${name}(…)\`, without async, and \`yield*\` instead of await`,
  )
}
