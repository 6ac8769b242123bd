// A lock like that of Hazelcast 3, on a primary and its backup. In `published`, the copy on the backup has no lease.
import { defineAlgorithm, defineService, duration, monotonic, ok, refused, sleep } from 'locksim'

const SOURCE = 'https://github.com/hazelcast/hazelcast/pull/5853'
const BACKUP_MS = 300 // then the primary answers without its backup, and keeps sending
const CALL_MS = 1000

const empty = () => ({
  lock: undefined,
  sent: 0, // number of the last message to the backup
  needed: 0, // the backup is up to date once it has this one
  seen: 0, // number of the last message from the primary
  resendMs: Infinity,
  joinMs: Infinity,
  quietMs: 0,
  pending: [],
})

function serviceOf(fixed) {
  const send = (s, now, out, op) => {
    const lock = s.lock && { uid: s.lock.uid, origin: s.lock.origin, leftMs: s.lock.endMs - now }
    if (lock && op === 'backup' && !fixed) lock.leftMs = undefined
    out.peer(1 - s.index, { op, number: ++s.sent, lock, quietMs: s.quietMs - now })
    s.resendMs = now + 1000
  }
  const replicate = (s, now, out, op = 'backup') => {
    send(s, now, out, op)
    s.needed = s.sent
  }
  const answer = (s, out, isReady) => {
    const ready = s.pending.filter(isReady)
    s.pending = s.pending.filter((p) => !ready.includes(p))
    for (const { request } of ready) {
      out.reply(request, ok(request.body.op === 'unlock' || s.lock?.uid === request.body.uid))
    }
  }
  const onRequest = (s, request, now, out) => {
    if (!s.primary) return out.reply(request, refused('wrong target'))
    const { op, uid } = request.body
    if (op === 'lock' && !s.lock && now >= s.quietMs) {
      s.lock = { uid, origin: request.origin, endMs: now + s.leaseMs }
    } else if (s.lock?.uid !== uid) return out.reply(request, ok(false))
    else if (op === 'unlock') s.lock = undefined
    out.changed('request', request.origin)
    replicate(s, now, out)
    s.pending.push({ request, number: s.sent, dueMs: now + BACKUP_MS })
  }
  const onPeer = (s, { from, body }, now, out) => {
    if (!s.primary) {
      if (body.op !== 'backup' && body.op !== 'sync') return
      const applied = body.number > s.seen
      if (applied) {
        const { lock } = body
        s.seen = body.number
        s.lock = lock && {
          uid: lock.uid,
          origin: lock.origin,
          endMs: now + (lock.leftMs ?? Infinity),
        }
        s.quietMs = now + body.quietMs
        s.joinMs = Infinity
      }
      out.peer(from, { op: 'ack', seen: s.seen, applied })
    } else if (body.op === 'join') replicate(s, now, out, 'sync')
    else if (body.op === 'ack' && body.applied) {
      if (body.seen > s.sent) return
      if (body.seen >= s.needed) s.resendMs = Infinity
      answer(s, out, (p) => p.number <= body.seen)
    } else if (body.op === 'ack' && body.seen >= s.sent) {
      // The backup still counts the messages of this server's earlier life.
      s.sent = body.seen
      replicate(s, now, out, 'sync')
    }
  }
  return defineService({
    name: 'member',
    summary: 'the owner of a partition and its backup, with leased locks in memory',
    sources: [SOURCE],
    nodeName: 'member',
    clock: 'monotonic',
    options: { leaseMs: 10_000 },
    replicas: {},
    create: ({ index, options }) => ({
      index,
      leaseMs: options.leaseMs,
      primary: index === 0,
      ...empty(),
    }),
    step(s, input, now, out) {
      if (input.kind === 'crash') return void Object.assign(s, empty())
      if (s.lock && s.lock.endMs <= now) {
        s.lock = undefined
        out.changed('expired')
        if (s.primary) replicate(s, now, out)
      }
      switch (input.kind) {
        case 'request':
          return onRequest(s, input, now, out)
        case 'peer':
          return onPeer(s, input, now, out)
        case 'restart':
        case 'demote':
          // The server has forgotten the holder, so it grants nothing until it has synchronised or one lease has passed.
          Object.assign(s, empty(), { primary: input.leader === s.index, quietMs: now + s.leaseMs })
          if (s.primary) replicate(s, now, out, 'sync')
          else s.joinMs = now
          return
        case 'promote':
          s.primary = true
          s.joinMs = Infinity
          return replicate(s, now, out, 'sync')
        case 'tick':
          answer(s, out, (p) => p.dueMs <= now)
          if (s.resendMs <= now) send(s, now, out, 'sync')
          if (s.joinMs <= now) {
            s.joinMs = now + 1000
            out.peer(1 - s.index, { op: 'join' })
          }
      }
    },
    wakeAtMs: (s) =>
      Math.min(s.lock?.endMs ?? Infinity, s.resendMs, s.joinMs, ...s.pending.map((p) => p.dueMs)),
    leaseEndMs: ({ lock }, hold) => (lock?.origin.hold === hold ? lock.endMs : undefined),
    client: (ports, environment) => ({
      call: (body) => ports[environment.leader()].call(body, CALL_MS),
    }),
    view: (s) => s,
  })
}

function* unlock(me, uid) {
  for (let attempt = 0; attempt < 5; attempt++) {
    const reply = yield* me.services.member.call({ op: 'unlock', uid })
    if (reply.ok) return reply.value ? 'ok' : attempt === 0 ? 'not-held' : 'unknown'
    yield* sleep(250)
  }
  return 'unknown'
}

const primaries = (members) => members.filter(({ up, data }) => up && data.primary && data.lock)

const lockOf = (name, fixed) =>
  defineAlgorithm({
    name,
    summary: 'lock(leaseTime) on a primary with one backup',
    sources: [SOURCE],
    claims: ['ownership', 'deadlock-freedom'].map((guarantee) => ({ guarantee, from: SOURCE })),
    needs: { member: { service: serviceOf(fixed), servers: 2 } },
    parameters: { leaseMs: duration(10_000, 'lease time') },
    services: ({ leaseMs }) => ({ member: { leaseMs } }),
    gives: () => ({ token: false, validity: false }),
    leaseMs: ({ leaseMs }) => leaseMs,
    reportsLoss: false,
    *acquire(me) {
      const uid = me.token()
      const askedMs = yield* monotonic()
      const reply = yield* me.services.member.call({ op: 'lock', uid })
      if (reply.ok ? !reply.value : reply.why === 'refused') return undefined
      if (reply.ok && (yield* monotonic()) - askedMs <= CALL_MS) return { uid }
      yield* unlock(me, uid)
      return undefined
    },
    *release(me, { uid }) {
      return yield* unlock(me, uid)
    },
    holders: ({ member }) =>
      primaries(member)
        .map(({ data }) => data.lock.origin)
        .filter((origin, at, list) => list.findIndex(({ hold }) => hold === origin.hold) === at),
    invariant({ member }) {
      const endless = primaries(member).find(({ data }) => data.lock.endMs === Infinity)
      return !endless || `the primary ${endless.node} has a lock without a lease`
    },
  })

export const published = lockOf('hazelcast-published', false)
export const repaired = lockOf('hazelcast-repaired', true)
