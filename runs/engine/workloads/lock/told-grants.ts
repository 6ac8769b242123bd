/** The grants of real code whose data do not show the holder. They follow what its clients are told. */

import type { Fact, Node, Origin, RevokeCause, Server } from '#sim'
import { STORE } from '../../plan/lock-setup.ts'
import { LOCK } from './lock-client.ts'
import type { GrantWatch } from './start-lock.ts'

/**
 * A grant begins when a request creates the lock, or when `acquire` returns it. It ends when the
 * lock is gone from the servers, or when `acquire` returns it to another hold.
 */
export const watchToldGrants: GrantWatch = (world, lock, { parameters, groups }, members) => {
  const views = Object.fromEntries(groups.map(({ service }) => [service, world.views(service)]))
  let holder: Pick<Origin, 'client' | 'hold'> | undefined
  let exists = false
  let changed: Server | undefined
  const believed = (client: string) => members.find(({ name }) => name === client)?.believes

  /** A fact can trigger a crash, which changes the holder again. Those facts wait for their turn. */
  const pending: (readonly [Node, Fact])[] = []
  const passTo = ({ node }: Server, next: Origin | undefined, cause: RevokeCause, by?: Origin) => {
    if (holder?.hold === next?.hold) return
    const isStating = pending.length > 0
    if (holder !== undefined)
      pending.push([node, { kind: 'service-revoked', ...holder, cause, ...(by && { by }) }])
    holder = next && { client: next.client, hold: next.hold }
    if (holder !== undefined) pending.push([node, { kind: 'service-granted', ...holder }])
    if (isStating) return
    for (const one of pending) world.state(...one)
    pending.length = 0
  }

  return {
    // Without a writer, nothing shows whose lease a request has prolonged.
    holders: () => [],
    remember() {},
    acquired(me) {
      const origin = me.origin()
      // Not within the step of the client, because a fact can trigger its crash.
      const fire = () => changed && passTo(changed, origin, 'request', origin)
      world.kernel.at(world.kernel.nowMs, { fire }, 0, undefined)
    },
    look(server, cause, by, isStated) {
      if (server.node.name === STORE) return
      changed = server
      const [writer] = lock.holders(views as never, LOCK, parameters as never)
      const existed = exists
      exists = writer !== undefined
      if (exists ? !existed && holder === undefined : existed) passTo(server, writer, cause, by)
      else if (isStated && holder !== undefined && by?.client === holder.client) {
        const { client, hold } = holder
        if (believed(client) === hold)
          world.state(server.node, { kind: 'service-renewed', client, hold })
      }
    },
  }
}
