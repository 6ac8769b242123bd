/** The two descriptions of a lock: what it declares, with the nodes and times that follow from that, and what was measured. */

import type { AnyAlgorithm, ObservedCode } from '#algorithms'
import { serverNames, services } from '#sim'
import type { AnyService, FaultTargets } from '#sim'
import { InputError } from './errors.ts'
import type { Parameters } from './fencing.ts'

/** The servers of one service in a run. */
export interface ServerGroup {
  /** The name of the service. */
  readonly service: string
  /** Never look up a service by its name: a lock may bring a changed one with the same name. */
  readonly definition: AnyService
  readonly nodes: readonly string[]
}

/** A service that a lock needs, and the number of its servers unless the plan says otherwise. */
interface NeededServers {
  readonly service: AnyService
  readonly servers: number
}

/** A lock with its parameters and servers, as scenarios and random plans need it. */
export interface LockSetup {
  readonly algorithm: AnyAlgorithm
  readonly parameters: Parameters
  /**
   * How long the lock stays taken without a sign of life from its holder; 10,000 ms for a lock that never expires. For a
   * job queue, how long it takes until another worker gets the job. For a commit protocol, how long a participant waits before it acts on its own.
   */
  readonly leaseMs: number
  /** The lease that it declares; Infinity if it has none. */
  readonly ttlMs: number
  /** Whether it declares that it renews that lease. */
  readonly renews: boolean
  /** How long a holder can work without faults; Infinity if the lock renews its lease, or has none. */
  readonly holdMaxMs: number
  /** How long a client waits for one reply before it tries again; 0 if at most a few seconds. */
  readonly answerTimeoutMs: number
  readonly groups: readonly ServerGroup[]
  /** All servers of the lock. */
  readonly servers: readonly string[]
}

/** What trial runs have shown of a lock with its parameters. For real code, that includes those made while it was loaded. */
export interface MeasuredLock extends ObservedCode {
  /** What ends the lock of a client that has crashed. */
  readonly carrier: 'lease' | 'connection' | 'nothing'
  readonly reactsToStop: boolean
  /**
   * Whether a hold is meant to outlast its lease. `tries`: a holder keeps sending requests. Undefined
   * for schedulers and job queues, and for work that never ends.
   */
  readonly renewal: 'renews' | 'tries' | 'none' | undefined
}

/** Whether its clients take it, work and release it at their own pace. Only then can rules tell what it is meant to do. */
export const isPlainLock = ({ renewal }: MeasuredLock): boolean => renewal !== undefined

/** How long a job may take without a renewal. */
export const workMaxMsOf = ({ ttlMs, holdMaxMs }: LockSetup): number => Math.min(ttlMs, holdMaxMs)

/** A setup with the other nodes of a run. A scenario gets only the lock, because it chooses the number of clients. */
export interface LockWithClients extends LockSetup, Omit<FaultTargets, keyof LockSetup> {
  /** Nodes of the lock's background processes, which it declares as `jobs`. */
  readonly daemons: readonly string[]
}

/** Name of the node that runs the protected store. */
export const STORE = 'store'

/** The nodes on which `setup` and `invariant` of an operation run. No plan can name them, so no fault hits them. */
export const SETUP_NODE = 'setup'
export const INVARIANT_NODE = 'invariant'

/** Whether a node is a client, by its name. */
export const isClient = (node: string): boolean => node.startsWith('client-')

/** The number at the end of a node's name; 1 if there is none. */
export const numberOfNode = (name: string): number => Number(/-(\d+)$/.exec(name)?.[1] ?? 1)

/** The services that a lock needs, built-in or its own, by name. */
export const servicesOf = ({ needs }: AnyAlgorithm): ReadonlyMap<string, NeededServers> =>
  new Map(
    Object.entries(needs).map(([name, need]) => [
      name,
      typeof need === 'object'
        ? need
        : { service: services[name as keyof typeof services], servers: need as number },
    ]),
  )

/** The servers that a lock needs. `--servers` sets their number if the lock allows different ones. */
export const groupsOf = (
  algorithm: AnyAlgorithm,
  servers: number | undefined,
): readonly ServerGroup[] => {
  if (servers !== undefined && algorithm.scales === undefined) {
    throw new InputError(
      `"servers": ${algorithm.name} runs on a fixed number of servers; leave the field out`,
    )
  }
  return [...servicesOf(algorithm)].map(([service, { service: definition, servers: count }]) => {
    const size = service === algorithm.scales ? (servers ?? count) : count
    return { service, definition, nodes: serverNames(definition.nodeName, size) }
  })
}

/** The names of all nodes of a run. */
export const nodesOfRun = ({
  clients,
  servers,
  daemons,
  stores,
}: LockWithClients): readonly string[] => [...clients, ...servers, ...daemons, ...stores]
