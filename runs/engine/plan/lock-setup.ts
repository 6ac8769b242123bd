/** The two descriptions of a lock: what it declares, with the nodes and times that follow from that, and what was measured. */

import type { AnyAlgorithm, ObservedCode } from '#algorithms'
import { isRealCode } from '#algorithms'
import { isBuiltIn, serverNames, services } from '#sim'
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
  /** Whether a model that reports no loss goes on renewing a session after its server has ended it. */
  readonly ignoresSessionEnd?: boolean
  /** Whether a model that cannot reach its servers keeps trying until its lease has ended, instead of giving up. */
  readonly triesToTheEnd?: boolean
  /**
   * Whether a hold is meant to outlast its lease. `tries`: a holder keeps sending requests, or has a timer for a renewal. Undefined
   * for schedulers and job queues, and for work that never ends.
   */
  readonly renewal: 'renews' | 'tries' | 'none' | undefined
}

/** Whether its clients take it, work and release it at their own pace. Only then can rules tell what it is meant to do. */
export const isPlainLock = ({ renewal }: MeasuredLock): boolean => renewal !== undefined

/** The setup of a model that renews its lease without declaring that, as if it did. */
export const asMeasured = (setup: LockSetup, { renewal }: MeasuredLock): LockSetup =>
  renewal === 'renews' && !setup.renews ? { ...setup, renews: true, holdMaxMs: Infinity } : setup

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

/** The service whose number of servers can vary: the declared one, or else the only one that can have a replica, if it has one server. */
export const scaledServiceOf = (algorithm: AnyAlgorithm): string | undefined => {
  // For real code, `scales` is measured.
  if (algorithm.scales !== undefined || isRealCode(algorithm)) return algorithm.scales
  const [only, ...others] = [...servicesOf(algorithm)].filter(
    ([, { service }]) => service.replicas !== undefined,
  )
  return others.length === 0 && only?.[1].servers === 1 ? only[0] : undefined
}

/** The options with which a lock starts these servers, unless a plan has others. */
export const ownOptionsOf = (
  { algorithm, parameters }: Pick<LockSetup, 'algorithm' | 'parameters'>,
  { service, definition }: ServerGroup,
): Readonly<Record<string, unknown>> => ({
  ...(definition.options as object),
  ...algorithm.services?.(parameters as never)[service],
})

/** Whether the lock itself makes these servers a leader and its replicas. */
export const isReplicated = (setup: LockSetup, group: ServerGroup): boolean => {
  const { replicas, options } = group.definition
  if (replicas === undefined) return false
  const [own, usual] = [ownOptionsOf(setup, group), options as Readonly<Record<string, unknown>>]
  const names = Object.keys(replicas)
  return (
    names.some((name) => own[name] !== usual[name]) ||
    names.every((name) => own[name] === replicas[name])
  )
}

/** Whether a service is the user's, and no copy of a built-in one. */
export const isNewService = ({ name }: AnyService): boolean => !Object.hasOwn(services, name)

/** Whether a model runs on such a service, or on a changed copy of a built-in one. Only runs can show how that behaves. */
export const hasOwnService = ({ algorithm, groups }: LockSetup): boolean =>
  !isRealCode(algorithm) && groups.some(({ definition }) => !isBuiltIn(definition))

/** The servers that a lock needs. `--servers` sets their number if the lock allows different ones. */
export const groupsOf = (
  algorithm: AnyAlgorithm,
  servers: number | undefined,
): readonly ServerGroup[] => {
  const scaled = servers === undefined ? undefined : scaledServiceOf(algorithm)
  if (servers !== undefined && scaled === undefined) {
    throw new InputError(
      `"servers": ${algorithm.name} runs on a fixed number of servers; leave the field out`,
    )
  }
  return [...servicesOf(algorithm)].map(([service, { service: definition, servers: count }]) => {
    const size = service === scaled ? (servers ?? count) : count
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
