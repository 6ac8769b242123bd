// After samuel/go-zookeeper#229. When the list of contenders cannot be read, the attempt ends and
// forgets its node. The session survives and keeps that node ahead of all later ones. It takes a
// connection that breaks between the creation of the node and the reply with the list.
import { defineAlgorithm, receive, spawn, zookeeperFirstOwner } from 'locksim'
import { basics, TTL_MS } from './common.mjs'

const FAULTY = true

function* connect(me) {
  const { zookeeper } = me.services
  const watcher = zookeeper.watcher()
  const zk = yield* zookeeper.connect({ sessionTimeoutMs: TTL_MS, watcher })
  function* listen() {
    for (;;) {
      const { state } = yield* receive(watcher)
      if (state === 'Expired' && me.session.zk === zk) return yield* me.lost('session expired')
    }
  }
  yield* spawn('session events', listen())
  return zk
}

/** After an error, the end of the session removes whatever node it has. */
function* abandon({ session }) {
  const { zk } = session
  session.zk = undefined
  yield* zk.close()
}

function* release(me, { path }) {
  if ((yield* me.session.zk.delete(path)).ok) return 'ok'
  yield* abandon(me)
  return 'unknown'
}

export default defineAlgorithm({
  ...basics('forgotten-node', 'samuel/go-zookeeper#229'),
  needs: { zookeeper: 3 },
  holdMaxMs: () => Infinity,
  holders: ({ zookeeper }, lock) => zookeeperFirstOwner(zookeeper, `/${lock}`),
  *open() {
    return {}
  },
  *acquire(me) {
    const zk = (me.session.zk ??= yield* connect(me))
    yield* zk.create(`/${me.lock}`)
    const created = yield* zk.create(`/${me.lock}/lock-`, { ephemeral: true, sequential: true })
    if (!created.ok) return yield* abandon(me)
    const { path } = created.value
    const listed = yield* zk.getChildren(`/${me.lock}`)
    if (!listed.ok) return FAULTY ? undefined : yield* abandon(me)
    if (path.endsWith(listed.value.toSorted()[0])) return { path }
    yield* release(me, { path })
    return undefined
  },
  release,
})
