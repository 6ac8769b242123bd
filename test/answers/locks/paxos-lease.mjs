// PaxosLease, whose acceptors have no disk, and so must stay silent for a lease after a restart.
import { all, clock, defineAlgorithm, defineService, monotonic, ok, refused } from 'locksim'

const base = (name, claims) => ({
  name,
  summary: name,
  sources: ['Trencseni, Gazso, Reinhardt, PaxosLease (2012)'],
  parameters: {},
  claims: claims.map((guarantee) => ({ guarantee, from: 'its paper' })),
})
const service = (name, rest) =>
  defineService({
    name,
    summary: name,
    sources: ['its manual'],
    nodeName: name,
    clock: 'monotonic',
    options: {},
    wakeAtMs: () => Infinity,
    client: (ports) => ports,
    ...rest,
  })
const TTL = 10_000

const paxosLease = (name, bug) => {
  const acceptor = service('acceptor', {
    create: () => ({ promised: 0, accepted: undefined, silentUntilMs: 0 }),
    step(s, input, nowMs, out) {
      if (s.accepted?.endsMs <= nowMs) s.accepted = undefined
      if (input.kind === 'crash') Object.assign(s, { promised: 0, accepted: undefined })
      if (input.kind === 'restart' && bug !== 'noWait') s.silentUntilMs = nowMs + 1.2 * TTL
      if (input.kind !== 'request') return
      const { op, ballot } = input.body
      if (nowMs < s.silentUntilMs) return out.reply(input, refused('STARTING'))
      if (op === 'release') {
        if (s.accepted?.ballot === ballot) s.accepted = undefined
        return out.reply(input, ok(true))
      }
      if (ballot < s.promised) return out.reply(input, ok({ rejected: s.promised }))
      s.promised = ballot
      if (op === 'prepare') return out.reply(input, ok({ yes: !s.accepted }))
      s.accepted = { ballot, origin: input.origin, endsMs: nowMs + TTL }
      out.reply(input, ok({ yes: true }))
    },
    wakeAtMs: (s) => s.accepted?.endsMs ?? Infinity,
    leaseEndMs: (s, hold) => (s.accepted?.origin.hold === hold ? s.accepted.endsMs : undefined),
    view: (s) => ({ holder: () => s.accepted?.origin }),
  })
  const ask = (me, body) => all(me.services.acceptor.map((port) => port.call(body, 500)))
  const isMajority = (replies) =>
    replies.filter((r) => r.ok && r.value.yes).length > replies.length / 2
  return defineAlgorithm({
    ...base(name, ['exclusion/validity', 'deadlock-freedom']),
    needs: { acceptor: { service: acceptor, servers: 3 } },
    gives: () => ({ token: false, validity: true }),
    leaseMs: () => TTL,
    *open() {
      return { round: Math.max(0, Math.floor(yield* clock())) }
    }, // stands for the restart counter on the proposer's disk
    *acquire(me) {
      const ballot = ++me.session.round * 100 + Number(me.name.split('-')[1])
      const promises = yield* ask(me, { op: 'prepare', ballot })
      for (const r of promises)
        if (r.ok && r.value.rejected)
          me.session.round = Math.max(me.session.round, Math.floor(r.value.rejected / 100))
      if (!isMajority(promises)) return undefined
      let beganMs = yield* monotonic()
      if (!isMajority(yield* ask(me, { op: 'propose', ballot })))
        return void (yield* ask(me, { op: 'release', ballot }))
      if (bug === 'lateTimer') beganMs = yield* monotonic()
      if ((yield* monotonic()) >= beganMs + 0.99 * TTL) return undefined
      return { ballot, validUntilMs: beganMs + 0.99 * TTL, validityClock: 'monotonic' }
    },
    *release(me, { ballot }) {
      return (yield* ask(me, { op: 'release', ballot })).every((r) => r.ok) ? 'ok' : 'unknown'
    },
    holders({ acceptor }) {
      const votes = acceptor.flatMap(({ up, data }) => (up && data.holder()) || [])
      return votes
        .filter((v) => votes.filter((w) => w.hold === v.hold).length > acceptor.length / 2)
        .slice(0, 1)
    },
  })
}
export const waits = paxosLease('paxoslease')
export const noWait = paxosLease('paxoslease-no-wait', 'noWait')
export const lateTimer = paxosLease('paxoslease-late-timer', 'lateTimer')
