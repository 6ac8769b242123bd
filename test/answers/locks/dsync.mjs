// A read/write lock like MinIO's dsync, on four servers that keep their locks in memory. A writer needs three votes, and a reader two.
import { all, defineAlgorithm, defineService, monotonic, ok, sleep, spawn, stop } from 'locksim'
const TTL = 9000,
  N = 4
const make = (name, bug) => {
  const expires = (e) => !(bug === 'readers' && e.reads)
  const locker = defineService({
    name: 'locker',
    summary: 'a lock table in memory',
    sources: ['dsync'],
    nodeName: 'locker',
    clock: 'monotonic',
    options: {},
    create: () => ({ entries: [] }),
    step(s, input, now, out) {
      s.entries = s.entries.filter((e) => e.until > now || !expires(e))
      if (input.kind === 'crash') s.entries = []
      if (input.kind !== 'request') return
      const { op, id, reads } = input.body
      const mine = s.entries.find((e) => e.id === id)
      if (op === 'lock') {
        const free = s.entries.every((e) => e.reads && reads)
        if (free) s.entries.push({ id, reads, until: now + TTL, origin: input.origin })
        return out.reply(input, ok(free))
      }
      if (op === 'refresh') {
        if (bug === 'stub') return out.reply(input, ok(true))
        if (mine) {
          mine.until = now + TTL
          out.changed('request', input.origin)
        }
      } else s.entries = s.entries.filter((e) => e !== mine)
      out.reply(input, ok(mine !== undefined))
    },
    wakeAtMs: (s) => Math.min(Infinity, ...s.entries.filter(expires).map((e) => e.until)),
    leaseEndMs: (s, hold) => s.entries.findLast((e) => e.origin.hold === hold)?.until,
    client: (ports) => ports,
    view: (s) => s,
  })
  const quorum = (reads) => (reads || bug === 'half' ? N / 2 : N / 2 + 1)
  function* ask(me, body) {
    const replies = yield* all(me.services.locker.map((p) => p.call(body, 1000)))
    return {
      yes: replies.filter((r) => r.ok && r.value).length,
      no: replies.filter((r) => r.ok && !r.value).length,
    }
  }
  function* refresh(me, id, reads, since) {
    const need = bug === 'partial' ? 1 : quorum(reads)
    for (;;) {
      yield* sleep(TTL / 5)
      const now = yield* monotonic()
      const { yes, no } = yield* ask(me, { op: 'refresh', id })
      if (yes >= need) since = now
      else if (N - no < need || (yield* monotonic()) - since >= TTL)
        return yield* me.lost('no quorum')
    }
  }
  return defineAlgorithm({
    name,
    summary: name,
    sources: ['dsync'],
    claims: [],
    parameters: {},
    needs: { locker: { service: locker, servers: N } },
    gives: () => ({ token: false, validity: false, shared: true }),
    leaseMs: () => TTL,
    holdMaxMs: () => Infinity,
    *acquire(me) {
      const id = me.token(),
        reads = me.reads,
        since = yield* monotonic()
      const votes = yield* ask(me, { op: 'lock', id, reads })
      const yes = bug === 'errors' ? N - votes.no : votes.yes
      if (yes >= quorum(reads) && (yield* monotonic()) - since < TTL / 2)
        return { id, shared: reads, task: yield* spawn('refresh', refresh(me, id, reads, since)) }
      yield* ask(me, { op: 'unlock', id })
      yield* sleep(me.jitterMs(100))
    },
    *release(me, { id, task, shared }) {
      yield* stop(task)
      const { yes, no } = yield* ask(me, { op: 'unlock', id })
      return yes >= quorum(shared) ? 'ok' : yes + no === N ? 'not-held' : 'unknown'
    },
    holders({ locker }) {
      const entries = locker.flatMap((s) => (s.up ? s.data.entries : []))
      return entries
        .filter(
          (e, i) =>
            entries.findIndex((o) => o.id === e.id) === i &&
            entries.filter((o) => o.id === e.id).length >= quorum(e.reads),
        )
        .map((e) => e.origin)
    },
  })
}

export const correct = make('dsync')
// Its refresh is content with one server (rustfs/rustfs#5940).
export const partialRefresh = make('dsync-partial-refresh', 'partial')
// Its servers answer a refresh with success, and do nothing (rustfs/rustfs PR#4388).
export const stubRefresh = make('dsync-stub-refresh', 'stub')
// A writer needs only two votes.
export const halfQuorum = make('dsync-half-quorum', 'half')
// The entries of readers never expire (rustfs/rustfs#5939).
export const readersStay = make('dsync-readers-stay', 'readers')
// An error counts as a vote.
export const countsErrors = make('dsync-counts-errors', 'errors')
