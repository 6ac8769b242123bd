/** The contract of a scenario: a published timeline as a plan, for every lock to which it applies. */

import { isRealCode } from '#algorithms'
import { majorityOf } from '#sim'
import type { LockSetup } from '../../engine/plan/lock-setup.ts'
import { isReplicated, scaledServiceOf } from '../../engine/plan/lock-setup.ts'
import type { PlanInput, ScenarioPlan, Skip } from '../../engine/plan/plan.ts'
import type { StatedOptions } from '../../engine/plan/service-options.ts'
import { workloadOf } from '../../engine/workloads/index.ts'
import type { JobPlans } from './job-scenarios.ts'

/** A timeline of faults. It makes a plan for any lock. */
export interface Scenario {
  readonly name: string
  readonly summary: string
  /** Where the timeline was published. */
  readonly source: string
  /** Whether it applies to locks (the default) or to commit protocols. */
  readonly about?: 'locks' | 'commits'
  /** Why it cannot happen to servers like these; undefined if it can. */
  ruledOut?(stated: StatedOptions): string | undefined
  /** The plan, or the reason why the scenario does not apply to this lock. */
  plan(setup: LockSetup): ScenarioPlan | Skip
  /** Left out if it does not apply to operations. */
  readonly jobPlans?: JobPlans
}

/** Defines a scenario. */
export const defineScenario = (scenario: Scenario): Scenario => scenario

/** Names of the servers of one service. */
export const nodesOf = (setup: LockSetup, service: string): readonly string[] =>
  setup.groups.find((group) => group.service === service)?.nodes ?? []

/** Options that make servers write to disk before they reply, for services where this can be chosen. */
export const DURABLE: NonNullable<PlanInput['services']> = { redis: { persistence: 'always' } }

/** The same for the services of one lock. */
export const durable = ({ groups }: LockSetup): NonNullable<PlanInput['services']> =>
  Object.fromEntries(
    Object.entries(DURABLE).filter(([name]) => groups.some(({ service }) => service === name)),
  )

/** Servers that can wait for their disks. */
export const serversWithDisk = ({ groups }: LockSetup): readonly string[] =>
  groups.flatMap(({ definition, nodes }) => (definition.disk === undefined ? [] : nodes))

/** The lock's servers that elect a leader, with the one that leads at the start; undefined if the lock has none. */
export const ensembleOf = (
  setup: LockSetup,
): { readonly leader: string; readonly followers: readonly string[] } | undefined => {
  for (const { definition, nodes } of setup.groups) {
    const first = definition.firstLeader?.(nodes.length)
    if (first === undefined || nodes.length === 1) continue
    const leader = nodes[first] as string
    return { leader, followers: nodes.filter((node) => node !== leader) }
  }
  return undefined
}

/**
 * The acquisition of client-1 whose requests and replies are hit by a fault. Real code opens its connections in the first one, so it is the
 * second. A worker waits for its job, so its reply is under way when the server has granted the first one.
 */
export const acquisitionOf = ({ algorithm, servers }: LockSetup) =>
  workloadOf(algorithm).plans.whyNoRequest !== undefined
    ? ({ node: servers[0] as string, event: 'service-granted' } as const)
    : ({
        node: 'client-1',
        event: 'acquiring',
        ...(isRealCode(algorithm) ? { nth: 2 } : {}),
      } as const)

/**
 * Whether the servers are independent, so that the lock needs a majority of them. A group whose members replicate each
 * other counts as one server.
 */
export const isQuorum = (setup: LockSetup): boolean =>
  setup.algorithm.scales !== 'sql' &&
  setup.groups.some(
    (group) => group.service === 'redis' && group.nodes.length >= 3 && !isReplicated(setup, group),
  )

/** The servers of which one can be promoted, and the fields of a plan in which they are a leader and its replicas. */
export const replicationOf = (setup: LockSetup) => {
  const scaled = scaledServiceOf(setup.algorithm)
  const group =
    setup.groups.find((one) => one.nodes.length > 1 && isReplicated(setup, one)) ??
    setup.groups.find(({ service }) => service === scaled)
  if (group?.definition.replicas === undefined || isQuorum(setup)) return undefined
  const { service, definition, nodes } = group
  const hasOptions = isReplicated(setup, group)
  const fields: Pick<ScenarioPlan, 'servers' | 'services'> = {
    ...(!(hasOptions && nodes.length > 1) && { servers: 2 }),
    ...(!hasOptions && { services: { [service]: definition.replicas as Record<string, string> } }),
  }
  return { nodeName: definition.nodeName, fields }
}

/** The first servers, just enough for a majority. */
export const firstMajority = ({ servers }: LockSetup): readonly string[] =>
  servers.slice(0, majorityOf(servers.length))

/**
 * For locks on a majority of independent servers: cuts client-1 off from the last servers while it acquires, so that it
 * holds the lock on a bare majority. No faults for other locks.
 */
export const bareMajority = (setup: LockSetup): NonNullable<ScenarioPlan['faults']> => {
  if (!isQuorum(setup)) return []
  return [
    {
      kind: 'partition',
      groups: [['client-1'], setup.servers.slice(firstMajority(setup).length)],
      at: 0,
      forMs: setup.leaseMs / 20,
    },
  ]
}

/** The server to be hit by the fault: the last one of the bare majority, or the only one. */
export const pivot = (setup: LockSetup): string =>
  (isQuorum(setup) ? firstMajority(setup).at(-1) : setup.servers[0]) as string
