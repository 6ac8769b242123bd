// Truth: a reader waits forevery writer in the directory, also for one that came after it. That writer waits for the
// reader: a deadlock without any fault. Repair: wait only for nodes with a lower number.
// A model cannot say that a hold is shared, so only client-2 reads: one reader excludes everybody else, too.
import { defineAlgorithm, duration, receive, zookeeperFirstOwner } from 'locksim'

const number = (node) => Number(node.slice(-10))
const version = (name, onlyEarlier, isReader = (me) => me.name === 'client-2') =>
  defineAlgorithm({
    name,
    summary: 'a read/write lock of sequential nodes',
    sources: ['a public report'],
    claims: [],
    needs: { zookeeper: 1 },
    parameters: { sessionTimeoutMs: duration(10_000, 'session timeout') },
    gives: () => ({ token: false, validity: false }),
    leaseMs: ({ sessionTimeoutMs }) => sessionTimeoutMs,
    holdMaxMs: () => Infinity,
    *acquire(me, { sessionTimeoutMs }) {
      const { zookeeper } = me.services,
        directory = `/${me.lock}`,
        reads = isReader(me)
      const watcher = zookeeper.watcher()
      const session = yield* zookeeper.connect({ sessionTimeoutMs, watcher })
      yield* session.create(directory)
      const made = yield* session.create(`${directory}/${reads ? 'read' : 'write'}-`, {
        ephemeral: true,
        sequential: true,
      })
      while (made.ok) {
        const children = yield* session.getChildren(directory)
        if (!children.ok || !children.value.some((node) => made.value.path.endsWith(node))) break
        const isEarlier = (node) => number(node) < number(made.value.path)
        const blocks = reads
          ? (node) => node.startsWith('write') && (!onlyEarlier || isEarlier(node))
          : isEarlier
        const ahead = children.value.filter(blocks).sort((a, b) => number(b) - number(a))[0]
        if (ahead === undefined) return { session }
        const there = yield* session.exists(`${directory}/${ahead}`, watcher)
        if (!there.ok) break
        if (there.value) yield* receive(watcher, Infinity)
      }
      yield* session.close()
      return undefined
    },
    *release(me, { session }) {
      return (yield* session.close()).ok ? 'ok' : 'unknown'
    },
    holders: ({ zookeeper }, lock) => zookeeperFirstOwner(zookeeper, `/${lock}`),
  })
export const published = version('later-writer', false)
export const repaired = version('later-writer-repaired', true)
// Correct, too: everybody but client-1 reads.
export const readers = version('later-writer-readers', true, (me) => me.name !== 'client-1')
