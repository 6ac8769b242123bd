/** Fits a plan to the servers that the user has described, so that nothing happens in it that cannot happen to them. */

import { faults as faultKinds } from '#sim'
import type { AnyFaultPlan } from '#sim'
import { omitted } from '../../engine/plan/defaults.ts'
import { NO_EVICTION } from '../../engine/plan/eviction-policy.ts'
import { isClient, STORE } from '../../engine/plan/lock-setup.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import type { StatedOptions } from '../../engine/plan/service-options.ts'

/** Why no replica can be promoted; undefined if one can. */
export const whyNoFailover = ({ replication }: StatedOptions): string | undefined =>
  replication === 'none' ? 'its servers have no replicas (replication=none)' : undefined

/** Why a server cannot restart empty; undefined if it can. */
export const whyNoLoss = ({ persistence, replication }: StatedOptions): string | undefined => {
  if (replication === 'synchronous') return 'its servers keep their data (replication=synchronous)'
  return persistence === 'always' ? 'its servers keep their data (persistence=always)' : undefined
}

/** Why a server cannot restart with all its data; undefined if it can. */
export const whyNotDurable = ({ persistence = 'always' }: StatedOptions): string | undefined =>
  persistence === 'always' ? undefined : `its servers lose data (persistence=${persistence})`

/** Why no key can be evicted; undefined if one can. */
export const whyNoEviction = ({ eviction }: StatedOptions): string | undefined =>
  eviction === NO_EVICTION ? `its servers evict no keys (eviction=${NO_EVICTION})` : undefined

/** Whether a replica is promoted in a plan. */
export const hasFailover = ({ faults }: Plan): boolean =>
  faults.some(({ kind }) => kind === 'failover')

const isOfServer = (node: string): boolean => !isClient(node) && node !== STORE

/** The faults of a failover depend on each other, and without replicas the servers have other names. So no server fails. */
const withoutFailover = ({ servers: _servers, ...plan }: Plan): Plan => {
  const hitsServer = (fault: AnyFaultPlan): boolean =>
    faultKinds[fault.kind].nodes(fault).some(isOfServer) ||
    (typeof fault.at === 'object' && isOfServer(fault.at.node))
  return {
    ...plan,
    clocks: Object.fromEntries(Object.entries(plan.clocks).filter(([node]) => !isOfServer(node))),
    faults: plan.faults.filter((fault) => !hitsServer(fault)),
  }
}

const withDisk = (fault: AnyFaultPlan): AnyFaultPlan => {
  if (fault.kind !== 'crash' || fault.losesDisk !== true) return fault
  const { losesDisk: _losesDisk, ...kept } = fault
  return kept
}

/** The old primary of synchronous replicas cannot commit, so a client that keeps its address for ever could do nothing. */
const withNewAddress = (fault: AnyFaultPlan): AnyFaultPlan =>
  fault.kind === 'failover' ? omitted(fault, 'clients') : fault

/** The plan with these options in place of its own. Its faults stay as they are. */
export const withStated = (plan: Plan, stated: StatedOptions): Plan => {
  if (Object.keys(stated).length === 0) return plan
  const services = Object.entries(plan.services).flatMap(([service, options]) => {
    const left = Object.entries(options).filter(([name]) => !Object.hasOwn(stated, name))
    return left.length === 0 ? [] : [[service, Object.fromEntries(left)] as const]
  })
  const statedOptions = { ...plan.statedOptions, ...stated }
  return { ...plan, services: Object.fromEntries(services), statedOptions }
}

/**
 * The same without the faults that these options rule out. A stated persistence says what survives a crash, so no crash takes the disk: a
 * server without its disk is like one without persistence, which is what runs if nothing is stated. With synchronous replication,
 * such a server is replaced by a replica.
 */
export const onStatedServers = (plan: Plan, stated: StatedOptions): Plan => {
  const isRuledOut = whyNoFailover(stated) !== undefined && hasFailover(plan)
  const fitted = withStated(isRuledOut ? withoutFailover(plan) : plan, stated)
  if (stated['replication'] === 'synchronous')
    return { ...fitted, faults: fitted.faults.map(withDisk).map(withNewAddress) }
  return stated['persistence'] === undefined
    ? fitted
    : { ...fitted, faults: fitted.faults.map(withDisk) }
}
