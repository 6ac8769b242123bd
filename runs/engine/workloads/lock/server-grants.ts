/** To which holds the data of each single server grant the lock, and until when. */

import type { Origin, Server, World } from '#sim'
import type { AnyLock } from '#algorithms'
import type { ResolvedPlan } from '../run-context.ts'
import { checkedOrigins } from './check-returns.ts'
import { LOCK } from './lock-client.ts'

interface ServerGrant {
  readonly client: string
  readonly untilMs: number | undefined
}

const NOBODY: readonly Origin[] = []

/** The holds to which one server grants the lock, if it has these data. Every server of its service gets them, so a majority rule gives its vote. */
export const holdersOn = (
  world: World,
  lock: AnyLock,
  { parameters, groups }: ResolvedPlan,
  server: Server,
  data: unknown = server.view,
): readonly Origin[] => {
  if (!server.node.up) return NOBODY
  const one = { node: server.node.name, up: true, data }
  const views = groups.map(({ service }) => {
    const all = world.views(service)
    return [service, service === server.service.name ? all.map(() => one) : all]
  })
  try {
    const holders = lock.holders(Object.fromEntries(views) as never, LOCK, parameters as never)
    return checkedOrigins('holders', holders)
  } catch {
    // A user's rule may need the data of certain servers. Any other error is reported when it is asked about all of them.
    return NOBODY
  }
}

/** For full traces: returns a function that states how the grants of one server have changed. */
export const watchServers = (
  world: World,
  lock: AnyLock,
  resolved: ResolvedPlan,
): ((server: Server) => void) => {
  /** The grants of each server as last stated, by hold. */
  const stated = new Map<Server, Map<string, ServerGrant>>()

  /** A lease that has expired may stay granted until a majority of the servers knows it. That is no new end. */
  const isSameEnd = (before: number | undefined, now: number | undefined): boolean => {
    const { nowMs } = world.kernel
    return before === now || (before !== undefined && before <= nowMs && (now ?? nowMs) <= nowMs)
  }

  return (server) => {
    if (!server.counted) return
    const grants = stated.get(server) ?? new Map<string, ServerGrant>()
    stated.set(server, grants)
    const holders = holdersOn(world, lock, resolved, server)
    for (const [hold, { client }] of grants) {
      if (holders.some((holder) => holder.hold === hold)) continue
      grants.delete(hold)
      world.traffic(server.node, { kind: 'server-revoked', client, hold })
    }
    for (const { client, hold } of holders) {
      const before = grants.get(hold)
      const untilMs = server.leaseEndMs(hold)
      if (before !== undefined && isSameEnd(before.untilMs, untilMs)) continue
      grants.set(hold, { client, untilMs })
      const end = untilMs === undefined ? {} : { untilMs }
      world.traffic(server.node, { kind: 'server-granted', client, hold, ...end })
    }
  }
}
