/** The CP Subsystem of Hazelcast: sessions and FencedLocks, replicated by Raft. */

import type { Origin } from '../../kernel/index.ts'
import { ok } from '../../kernel/reply.ts'
import {
  answer,
  createReplica,
  leaderOf,
  propose,
  readLatest,
  replicaWakeAtMs,
  stepReplica,
} from '../raft/index.ts'
import type { PeerMessage } from '../raft/index.ts'
import { defineService } from '../service.ts'
import type { Input, Outbox } from '../service.ts'
import { applyCommand } from './apply.ts'
import { hazelcastClient } from './client.ts'
import { isRetransmission, keepRelaying, nextRelayMs, relay } from './relay.ts'
import type { HazelcastCommand, HazelcastOptions, HazelcastRequest } from './requests.ts'
import { createData, forgetMemory } from './state.ts'
import type { HazelcastMachine, HazelcastReplica } from './state.ts'
import { roleAmong } from '../contents.ts'

/** The state that checkers can read. Of several members, the one that has applied most is the most recent. */
export interface HazelcastView {
  /** The number of applied log entries. */
  applied(): number
  /** Whether it believes that it is the leader. */
  leads(): boolean
  /** The origin of the request that acquired the lock, and the number of holds. */
  owner(
    lock: string,
  ): { readonly origin: Origin; readonly fence: number; readonly count: number } | undefined
  /** The origins of the calls that wait for the lock, in order. */
  queue(lock: string): readonly Origin[]
}

/** How often sessions are checked (CheckSessionsToExpire). */
const CHECK_MS = 1_000

const expireSessions = (replica: HazelcastReplica, out: Outbox): void => {
  const { sessions, ending, wallMs } = replica.data
  const nowMs = wallMs()
  const expired: { readonly id: number; readonly version: number }[] = []
  for (const { id, version, expiresAtMs } of sessions.values()) {
    if (expiresAtMs > nowMs || ending.has(id)) continue
    ending.add(id)
    expired.push({ id, version })
  }
  if (expired.length > 0) {
    propose(replica, { op: 'expire-sessions', sessions: expired }, undefined, out)
  }
}

const expireWaits = (replica: HazelcastReplica, nowMs: number, out: Outbox): void => {
  const { locks, ending } = replica.data
  for (const [lock, { queue }] of locks) {
    const uids = queue
      .filter(({ uid, untilMs }) => untilMs <= nowMs && !ending.has(uid))
      .map(({ uid }) => uid)
    if (uids.length === 0) continue
    for (const uid of uids) ending.add(uid)
    propose(replica, { op: 'expire-waits', lock, uids }, undefined, out)
  }
}

const machine: HazelcastMachine = {
  stream: 'election-hazelcast',
  times(options) {
    const { leaderHeartbeatMs, missedHeartbeatsMax } = options as HazelcastOptions
    const silenceMs = leaderHeartbeatMs * missedHeartbeatsMax
    return {
      heartbeatMs: leaderHeartbeatMs,
      electionTimeoutMs: silenceMs,
      quorumTimeoutMs: silenceMs,
    }
  },
  create: createData,
  request(replica, request, nowMs, out) {
    const { body } = request
    if (body.op === 'ping') answer(request, ok(true), out)
    else if (body.op === 'ownership') readLatest(replica, request, nowMs, out)
    else relay(replica, request, body, out)
  },
  read({ data }, request, _nowMs, out) {
    const { body } = request
    if (body.op === 'ownership') answer(request, ok(data.locks.get(body.lock)?.ownership()), out)
  },
  apply: (replica, command, index, origin, nowMs, out) =>
    applyCommand(command, { replica, index, origin, nowMs, out }),
  postponed({ data }, request) {
    if (request.body.op !== 'lock') return
    const { uid } = request.body
    const waiting = data.waiting.get(uid)
    if (waiting === undefined) data.waiting.set(uid, [request])
    else waiting.push(request)
  },
  elected({ data }, nowMs) {
    // Heartbeats could not be committed while there was no leader (onNewTermCommit).
    for (const session of data.sessions.values()) {
      session.expiresAtMs += data.options.sessionHeartbeatMs
    }
    data.checkAtMs = nowMs + CHECK_MS
  },
  deposed({ data }) {
    data.ending.clear()
    data.checkAtMs = Infinity
  },
  crashed: forgetMemory,
  tick(replica, nowMs, out) {
    const { data } = replica
    if (nowMs < data.checkAtMs) return
    data.checkAtMs = nowMs + CHECK_MS
    expireSessions(replica, out)
    expireWaits(replica, nowMs, out)
  },
  wakeAtMs(replica) {
    const { sessions, checkAtMs } = replica.data
    return Math.min(sessions.size > 0 ? checkAtMs : Infinity, nextRelayMs(replica))
  },
}

/** If a process crashes, the other members notice at once that its connections are closed, and elect a new leader within seconds. */
const electSoon = ({ raft, data }: HazelcastReplica, nowMs: number): void => {
  const { leaderElectionMs } = data.options
  raft.mode = { role: 'following', leader: -1 }
  raft.extraMs = raft.choice.stream(raft.stream).pick(Math.max(1, leaderElectionMs))
  raft.electAtMs = nowMs + leaderElectionMs + raft.extraMs
}

/**
 * A session is kept alive by heartbeats that go through the log. When it ends, its locks go to the next clients in their queues. A lock
 * call is identified by its uid, so a repeated call has no effect. The fence of a hold is the position of its call in the log.
 *
 * Members keep their applied state, as with CP Subsystem Persistence. Without it a member restarts empty (`losesDisk`). Here a group has
 * one thread per client.
 */
export const hazelcast = defineService({
  name: 'hazelcast',
  summary:
    'Hazelcast CP Subsystem: sessions with heartbeats; FencedLock with fencing tokens, queue and reentrancy',
  sources: [
    'Hazelcast source (2019 to 2021): Lock.java, BlockingResource.java, RaftInvocation.java',
    'Hazelcast source (2019 to 2021): RaftSessionService.java, RaftSessionRegistry.java; wall clocks of the members, checked every second',
    'Hazelcast source (2020 and 2021): ClientInvocation.java, ClientProperty.java; a connection is closed after 60 s of silence',
    'Hazelcast IMDG 4 manual (2021), CP Subsystem configuration: session TTL 300 s and heartbeat 5 s; leader heartbeat 5 s, 5 missed, election timeout 2 s',
  ],
  nodeName: 'hazelcast',
  firstLeader: () => 0,
  // The timers of its schedulers; the expiry of sessions uses the wall clock.
  clock: 'monotonic',
  options: {
    sessionTtlMs: 300_000,
    sessionHeartbeatMs: 5_000,
    lockAcquireLimit: 0,
    leaderHeartbeatMs: 5_000,
    missedHeartbeatsMax: 5,
    leaderElectionMs: 2_000,
  } as HazelcastOptions,
  optionWords: {},
  create: (config): HazelcastReplica => createReplica(machine, config),

  step(
    replica: HazelcastReplica,
    input: Input<HazelcastRequest, PeerMessage<HazelcastRequest, HazelcastCommand>>,
    nowMs,
    out,
  ) {
    if (input.kind === 'peer-closed' && leaderOf(replica.raft) === input.from) {
      electSoon(replica, nowMs)
    }
    const isProposal = input.kind === 'peer' && input.body.op === 'propose'
    if (isProposal && isRetransmission(replica, input.body.proposal)) return
    stepReplica(replica, input, nowMs, out)
    keepRelaying(replica, out)
  },

  wakeAtMs: replicaWakeAtMs,

  /** Only the leader ends sessions, at its first check after their expiry. */
  leaseEndWallMs({ leads, data, nowMs }: HazelcastReplica, hold: string): number | undefined {
    if (leads === 0) return undefined
    for (const { owner } of data.locks.values()) {
      const session = owner?.origin.hold === hold ? data.sessions.get(owner.session) : undefined
      if (session === undefined) continue
      const checkMs = data.wallMs() + Math.max(0, data.checkAtMs - nowMs)
      return checkMs + Math.max(0, Math.ceil((session.expiresAtMs - checkMs) / CHECK_MS)) * CHECK_MS
    }
    return undefined
  },

  client: hazelcastClient,

  contents: ({ raft, leads, data: { locks, sessions } }: HazelcastReplica) => [
    ...roleAmong(raft.size, leads > 0 ? 'leader' : 'follower'),
    ...[...locks].map(([name, { owner, count, queue }]) => ({
      name: `lock ${name}`,
      value: owner === undefined ? 'free' : { session: owner.session, fence: owner.fence, count },
      owner: owner?.origin.client,
      waiters: queue.map(({ origin }) => origin.client),
    })),
    ...[...sessions].map(([id, { expiresAtMs }]) => ({
      name: `session ${id}`,
      value: '',
      expiresAtMs,
      isWallTime: true,
    })),
  ],

  view: (replica): HazelcastView => ({
    applied: () => replica.applied,
    leads: () => replica.leads > 0,
    owner(name) {
      const lock = replica.data.locks.get(name)
      if (lock?.owner === undefined) return undefined
      const { origin, fence } = lock.owner
      return { origin, fence, count: lock.count }
    },
    queue: (name) => replica.data.locks.get(name)?.queue.map(({ origin }) => origin) ?? [],
  }),
})
