/** What a workload gets from a run, and how it follows the servers. */

import type { Fencing, ReplyWatch } from '#algorithms'
import { SimulationError } from '#sim'
import type { FactEvent, Node, Observer, Origin, Process, Stream, World } from '#sim'
import type { LockWithClients } from '../plan/lock-setup.ts'
import type { Plan, ScriptTurn } from '../plan/plan.ts'
import { startOf } from '../plan/work.ts'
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
  readonly replies: ReplyWatch | undefined
  /** The typed clients of the services that the algorithm needs, for one life of a process on this node. */
  readonly services: (node: Node) => unknown
  /** A random stream of a client, by its kind. */
  readonly stream: (kind: string, client: string) => Stream
}

/** A workload in one run: created after the servers, and started after the faults are armed. */
export interface RunningWorkload extends Partial<Omit<Observer, 'fact' | 'record'>> {
  begin(): void
  /** A fact was stated. */
  saw?(event: FactEvent): void
  /** No client will do anything any more. */
  deserted?(): void
}

/** Starts a process on a node now, and again after each restart. */
export const keepRunning = (
  world: World,
  node: Node,
  name: string,
  origin: Origin,
  process: (isFirst: boolean) => Process,
): void => {
  world.onRestart(node, () => world.start(node, name, process(false), origin))
  world.start(node, name, process(true), origin)
}

/** How far a client is, across restarts of its process. */
export interface ClientProgress {
  readonly name: string
  readonly node: Node
  readonly startMs: number
  /** Its jobs, if the plan names each. */
  readonly script: readonly ScriptTurn[] | undefined
  roundsDone: number
  /** Attempts so far, to give each hold or transaction a unique name. */
  attempts: number
}

/** The client with this index before it begins. */
export const newClient = (node: Node, index: number, { workload }: Plan): ClientProgress => {
  const startMs = startOf(workload.startMs, index)
  return {
    name: node.name,
    node,
    startMs,
    script: workload.scripts?.[index],
    roundsDone: 0,
    attempts: 0,
  }
}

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
