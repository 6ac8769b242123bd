/** States the grants whose lease a request of another client has prolonged. */

import type { Observer, Origin, Server, World } from '#sim'
import type { AnyLock } from '#algorithms'
import type { ResolvedPlan } from '../run-context.ts'
import { holdersOn } from './server-grants.ts'
import type { ClientState } from './lock-client.ts'

/** `holders` gives the holds that the servers currently grant. */
export const watchProlonged = (
  world: World,
  lock: AnyLock,
  resolved: ResolvedPlan,
  members: readonly ClientState[],
  holders: () => readonly Origin[],
): Required<Pick<Observer, 'handling' | 'prolonged'>> => {
  const memberOf = (client: string) => members.find(({ name }) => name === client)

  /** The holds that a request must not renew. A job of the lock may renew for every client, a timer for all clients of its process, and a reader for other readers. */
  const strangersTo = (by: Origin): readonly Origin[] => {
    const all = holders()
    if (all.length === 0) return all
    const sender = memberOf(by.client)
    if (sender?.node.process === undefined) return []
    return all.filter(({ client }) => {
      const { node, isReader = false } = memberOf(client) ?? {}
      return node?.process !== sender.node.process && !(isReader && sender.isReader)
    })
  }

  const state = ({ node }: Server, { client, hold }: Origin, by: Origin): void =>
    world.state(node, { kind: 'service-prolonged', client, hold, by })

  const has = (some: readonly Origin[], { hold }: Origin): boolean =>
    some.some((one) => one.hold === hold)

  return {
    handling(server, by) {
      // This request may let one of the holder go on that was blocked.
      const strangers = strangersTo(by).filter(
        ({ client }) => !server.outstanding.some(({ origin }) => origin.client === client),
      )
      if (strangers.length === 0) return undefined
      const ends = strangers.map(({ hold }) => server.leaseEndMs(hold) ?? Infinity)
      return () => {
        strangers.forEach((one, index) => {
          const beforeMs = ends[index] ?? Infinity
          if (beforeMs === Infinity || !has(holders(), one)) return
          const endMs = server.leaseEndMs(one.hold) ?? beforeMs
          const isShared = has(holders(), by) && server.leaseEndMs(by.hold) === endMs
          if (endMs > beforeMs && endMs < Infinity && !isShared) state(server, one, by)
        })
      }
    },

    prolonged(server, by, without) {
      const granted = holdersOn(world, lock, resolved, server)
      const left = holdersOn(world, lock, resolved, server, without)
      for (const one of strangersTo(by)) {
        if (has(granted, one) && !has(left, one)) state(server, one, by)
      }
    },
  }
}
