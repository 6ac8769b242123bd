/** States when a job gives a key of Redis a TTL, and when that key ends. Any such key may be a lock. */

import type { FactOf, Server, ServiceViews, World } from '#sim'
import { given } from '../../plan/defaults.ts'
import { isClient } from '../../plan/lock-setup.ts'
import type { RunningWorkload } from '../run-context.ts'

type LeasedKey = Pick<FactOf<'key-leased'>, 'key' | 'client' | 'hold' | 'ttlMs'>

/** The keys of a server; undefined unless it is Redis. */
export const redisViewOf = ({ service, view }: Server) =>
  service.name === 'redis' ? (view as ServiceViews['redis']) : undefined

export const watchExpiringKeys = (world: World): NonNullable<RunningWorkload['changed']> => {
  const known = new Map<Server, Map<string, LeasedKey>>()
  return (server, cause, by) => {
    const { node } = server
    const view = redisViewOf(server)
    if (view === undefined || !node.up) return
    const keys = known.get(server) ?? new Map<string, LeasedKey>()
    known.set(server, keys)
    for (const [key, leased] of keys) {
      if (view.granted(key) !== undefined) continue
      keys.delete(key)
      world.state(node, { kind: 'key-ended', ...leased, cause, ...given({ by: by && { ...by } }) })
    }
    if (by === undefined || !isClient(by.client)) return
    for (const key of view.names()) {
      const { expiresAtMs = Infinity, origin } = view.peek(key) ?? {}
      if (expiresAtMs === Infinity || keys.has(key) || origin?.hold !== by.hold) continue
      const ttlMs = expiresAtMs - Math.floor(node.wall.read(world.kernel.nowMs))
      const leased = { key, client: by.client, hold: by.hold, ttlMs }
      keys.set(key, leased)
      world.state(node, { kind: 'key-leased', ...leased })
    }
  }
}
