/** Faults that only some servers can have: what a node of a run can do, and why a plan asks for too much. */

import { isRealCode } from '#algorithms'
import { evictingServers, serversWithShutdown, services, sqlServersOf } from '#sim'
import type { AnyFaultPlan, AnyService } from '#sim'
import { didYouMean } from './errors.ts'
import { STORE } from './lock-setup.ts'
import type { LockSetup } from './lock-setup.ts'
import type { Plan } from './plan.ts'
import { optionsInRun } from './service-options.ts'

/** The errors with which a node can refuse requests. The store has them for the HTTP requests of real code. */
const refusalsOf = (setup: LockSetup, plan: Plan, node: string): readonly string[] => {
  const store = { service: STORE, definition: services.store as AnyService, nodes: [STORE] }
  const groups = isRealCode(setup.algorithm) ? [...setup.groups, store] : setup.groups
  const group = groups.find(({ nodes }) => nodes.includes(node))
  if (group === undefined) return []
  const { definition } = group
  return (
    definition.refusals?.({
      ...(definition.options as object),
      ...optionsInRun(setup, plan, group),
    }) ?? []
  )
}

/** Why a fault cannot happen on the servers of a plan; undefined if it can. */
export const whyImpossible = (
  setup: LockSetup,
  plan: Plan,
  fault: AnyFaultPlan,
): string | undefined => {
  if (fault.kind === 'evict' && !evictingServers(setup).includes(fault.node)) {
    return `"evict" is for Redis servers, and ${fault.node} is not one`
  }
  if (fault.kind === 'shutdown' && !serversWithShutdown(setup).includes(fault.node)) {
    return `"shutdown" is for Redis and SQL servers, and ${fault.node} is not one; use "stop" for a client, or "crash"`
  }
  if (
    fault.kind === 'lag' &&
    !(sqlServersOf(setup).length > 1 && sqlServersOf(setup).includes(fault.node))
  ) {
    return `"lag" is for replicas of a SQL server, and ${fault.node} is not one; real code names them in readReplicas`
  }
  if (fault.kind !== 'refuse' && fault.kind !== 'stall') return undefined
  const { node, from } = fault
  const servers = [...setup.servers, STORE]
  if (from !== undefined && servers.includes(from)) {
    return `${from} is a server, and "from" names the client whose requests ${fault.kind === 'stall' ? 'stall' : 'are refused'}`
  }
  if (fault.kind === 'stall')
    return sqlServersOf(setup).includes(node)
      ? undefined
      : `"stall" is for PostgreSQL servers, and ${node} is not one; use "pause" for a whole process`
  const { error } = fault
  const errors = refusalsOf(setup, plan, node)
  if (errors.includes(error)) return undefined
  const mistake = `${node} cannot refuse a request with "${error}"`
  if (errors.length > 0)
    return `${mistake}${didYouMean(error, errors)}; its errors are ${errors.join(', ')}`
  const other = servers.find((server) => refusalsOf(setup, plan, server).length > 0)
  return other === undefined
    ? `${mistake}; no server of this lock has errors for "refuse"`
    : `${mistake}; ${other} can, with ${refusalsOf(setup, plan, other).join(', ')}`
}
