/** The nodes and sessions of a ZooKeeper server, for the state pane. */

import { roleAmong } from '../contents.ts'
import type { Content } from '../contents.ts'
import type { ZooKeeperState } from './state.ts'

const ROLES = { leading: 'leader', following: 'follower', looking: 'electing a leader' } as const

export const zooKeeperContents = (state: ZooKeeperState): readonly Content[] => {
  const { tree, mode, watches, size } = state
  const watchersOf = (path: string) =>
    [watches.data, watches.child].flatMap((table) =>
      [...(table.get(path) ?? [])].map(({ client }) => client),
    )
  // Only the leader knows when a session expires.
  const sessions = mode.role === 'leading' ? mode.tracker.sessions : undefined
  const paths = new Set([...tree.nodes.keys(), ...watches.data.keys()])
  return [
    ...roleAmong(size, ROLES[mode.role]),
    ...[...paths].flatMap((path) => {
      const [node, waiters] = [tree.nodes.get(path), watchersOf(path)]
      const name = `node ${path}`
      if (node === undefined) return { name, value: 'does not exist', waiters }
      const { data, ephemeralOwner, origin } = node
      if (ephemeralOwner === 0) return path === '/' ? [] : { name, value: data, waiters }
      return {
        name,
        value: data === '' ? 'ephemeral' : `${data}, ephemeral`,
        expiresAtMs: sessions?.get(ephemeralOwner)?.expiresAtMs,
        owner: origin?.client,
        waiters,
      }
    }),
  ]
}
