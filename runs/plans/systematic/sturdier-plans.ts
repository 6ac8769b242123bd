/** The same plan in better surroundings: to see whether a failure needs the worse ones, and as a repair. */

import type { AnyAlgorithm } from '#algorithms'
import type { WayName } from '../../engine/endings/limit-ways.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { lockSetupWith } from '../../engine/run/resolve-plan.ts'
import { durable, ensembleOf } from '../scenarios/scenario.ts'

/** The options that make the servers of a lock write to disk before they answer. */
export const durableOptions = (algorithm: AnyAlgorithm, plan: Plan) =>
  durable(lockSetupWith(algorithm, plan.parameters))

/** The way in which the servers of a lock lose data. Those that elect a leader replicate before they answer, so they need another repair. */
export const forgettingOf = (algorithm: AnyAlgorithm, plan: Plan): WayName =>
  ensembleOf(lockSetupWith(algorithm, plan.parameters, plan.servers)) === undefined
    ? 'forgets'
    : 'member-forgets'

/** The plan with servers that write to disk before they answer, where that can be chosen. */
export const withDurableServers = (algorithm: AnyAlgorithm, plan: Plan): Plan => {
  const services = { ...plan.services }
  for (const [service, options] of Object.entries(durableOptions(algorithm, plan))) {
    services[service] = { ...services[service], ...options }
  }
  return { ...plan, services }
}

/** The plan with connections that are found dead after this time. */
export const withKeepalive = (plan: Plan, keepaliveMs: number): Plan => ({
  ...plan,
  network: { ...plan.network, keepaliveMs },
})
