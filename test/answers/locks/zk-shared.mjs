// The shared lock of the ZooKeeper recipes. It chooses its readers itself: odd clients read, even clients write.
import { defineAlgorithm, receive } from 'locksim'
const number = (name) => Number(name.slice(-10))
const rw = (name, bug, shared = true) =>
  defineAlgorithm({
    name,
    summary: name,
    sources: ['ZooKeeper recipes'],
    claims: [{ guarantee: 'exclusion/effect', from: 'recipe' }],
    needs: { zookeeper: 1 },
    parameters: {},
    gives: () => ({ token: false, validity: false, ...(shared && { shared }) }),
    leaseMs: () => 10_000,
    holdMaxMs: () => Infinity,
    *acquire(me) {
      const watcher = me.services.zookeeper.watcher(),
        reads = Number(me.name.at(-1)) % 2 === 1
      const zk = yield* me.services.zookeeper.connect({ sessionTimeoutMs: 10_000 })
      yield* zk.create('/rw')
      const made = yield* zk.create(`/rw/${reads ? 'read' : 'write'}-`, {
        ephemeral: true,
        sequential: true,
      })
      while (made.ok) {
        const all = yield* zk.getChildren('/rw')
        if (!all.ok) break
        const ahead = all.value
          .filter((n) => number(n) < number(made.value.path))
          .sort((a, b) => number(a) - number(b))
        const blocker = (bug ? ahead.slice(-1) : ahead).findLast(
          (n) => !reads || n.startsWith('write'),
        )
        if (blocker === undefined) return { zk, shared: reads }
        const there = yield* zk.exists(`/rw/${blocker}`, watcher)
        if (there.ok && there.value) yield* receive(watcher, 10_000)
      }
      yield* zk.close()
    },
    *release(me, { zk }) {
      return (yield* zk.close()).ok ? 'ok' : 'unknown'
    },
    holders: ({ zookeeper: [{ data }] }) => {
      const line = data.exists('/rw')
        ? data.children('/rw').toSorted((a, b) => number(a.name) - number(b.name))
        : []
      const writer = line.findIndex((c) => c.name.startsWith('write'))
      return line.slice(0, writer < 0 ? undefined : Math.max(1, writer)).map((c) => c.origin)
    },
  })

export const correct = rw('zk-rw')
// A reader looks only at the node just before its own.
export const predecessor = rw('zk-rw-predecessor', true)
export const undeclared = rw('zk-rw-undeclared', false, false)
