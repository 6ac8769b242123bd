/** The part of a drawn plan that does not depend on its faults: clients, when they start, how long they work, and their network. */

import { isProtocol } from '#algorithms'
import { pickMs, pickOne } from '#sim'
import type { Stream } from '#sim'
import type { PlanInput } from '../plan/plan.ts'
import type { LockSetup } from '../plan/lock-setup.ts'

/** Clients, their work and their network. */
export interface Shape {
  readonly clients: number
  readonly rounds: number
  readonly workload: NonNullable<PlanInput['workload']>
  readonly network: { readonly latencyMs: Latency }
  readonly services?: NonNullable<PlanInput['services']>
}

interface Latency {
  readonly minMs: number
  readonly maxMs: number
}

/** Latencies with which every call is answered in time: constant, narrow, wide. */
const CALM_NETWORKS: readonly Latency[] = [
  { minMs: 1, maxMs: 1 },
  { minMs: 0.5, maxMs: 1.5 },
  { minMs: 0.5, maxMs: 25 },
]

/** Ranges from which the shape of a plan is drawn. */
export interface Shapes {
  readonly networks: readonly Latency[]
  /** One in `longOneIn` plans has work that takes the whole lease. */
  readonly longOneIn: number
  /** One in `laterOneIn` of the others has such work in a later round, which shows what an earlier hold has left behind. */
  readonly laterOneIn: number
  /** In one in `spreadOneIn` of the others the clients start at different times within a lease, so that some start after the fault. */
  readonly spreadOneIn: number
}

/** For plans with one fault, which must hit the right moment. */
export const CALM_SHAPES: Shapes = {
  networks: CALM_NETWORKS,
  longOneIn: 5,
  laterOneIn: 10,
  spreadOneIn: 4,
}

/** For plans with many faults. On the last network some calls time out, but not so many that nothing works. */
export const ALL_SHAPES: Shapes = {
  networks: [...CALM_NETWORKS, { minMs: 5, maxMs: 5 }, { minMs: 0.125, maxMs: 35 }],
  longOneIn: 12,
  laterOneIn: 16,
  spreadOneIn: 8,
}

/** Many clients that compete, or a few clients with several rounds, so that late messages arrive during a later hold. */
const TURNOUTS = [
  { clients: [2, 3, 4], rounds: [1, 2, 3] },
  { clients: [3, 4, 5], rounds: [1, 1, 2] },
  { clients: [1, 2, 2, 3], rounds: [3, 4] },
] as const
/** If the work takes the whole lease, a few clients and one round are enough; more would be slow. */
const LONG_TURNOUT = { clients: [2, 2, 3], rounds: [1] } as const
/** The same if it does so in one later round. */
const LATER_TURNOUT = { clients: [2, 2, 3], rounds: [2, 2, 3] } as const

/** Shorter work, in leases. Waiting clients keep retrying, so longer work means more events per run. */
const WORK_LEASES = [0.01, 0.05, 0.25] as const

/** Number of latencies in one hold: the acquisition, one read, one write. */
const LATENCIES_OF_HOLD = 16
/** Work of a holder whose lease is renewed, in leases. */
const RENEWED_LEASES = [1.5, 3] as const

/** Work that takes as long as the lease allows without faults. */
const drawLongWork = (
  stream: Stream,
  { leaseMs, holdMaxMs }: LockSetup,
  { maxMs }: Latency,
): number =>
  holdMaxMs === Infinity
    ? leaseMs * pickOne(stream, RENEWED_LEASES)
    : Math.max(holdMaxMs / 2, Math.floor(holdMaxMs - LATENCIES_OF_HOLD * maxMs))

const drawShortWork = (stream: Stream, { leaseMs }: LockSetup): number =>
  leaseMs * pickOne(stream, WORK_LEASES)

/** Short work of different lengths, and then a long round that is not the first. */
const drawRoundsWork = (
  stream: Stream,
  setup: LockSetup,
  latency: Latency,
  rounds: number,
): number[] => [
  ...Array.from({ length: 1 + stream.pick(rounds - 1) }, () => drawShortWork(stream, setup)),
  drawLongWork(stream, setup, latency),
]

/** Most clients start close enough together to compete. */
const STARTS_WITHIN_MS = 50
const drawStarts = (stream: Stream, clients: number, withinMs: number): number[] =>
  Array.from({ length: clients }, (_, index) => (index === 0 ? 0 : pickMs(stream, 0, withinMs)))

/** Shares of the lease after which a refused client tries again. Shorter ones cost thousands of events and find nothing more. */
const RETRY_LEASES = [0.1, 0.2, 0.4, 0.6] as const
const RETRY_MIN_MS = 50
/** With more clients than this, each waits longer. */
const CROWDED = 3

const drawRetry = (stream: Stream, leaseMs: number, clients: number): number =>
  Math.max(RETRY_MIN_MS, leaseMs * pickOne(stream, RETRY_LEASES) * Math.max(1, clients / CROWDED))

/** Shortest timeout of a write. After an early timeout the client releases the lock while the write is still in flight. */
const STORE_MIN_MS = 500

const sharesProcess = ({ algorithm }: LockSetup): boolean =>
  !isProtocol(algorithm) && algorithm.sharesProcess === true

/** In one in `SHARED_ONE_IN` plans two clients share a process, if this can affect the lock. */
const SHARED_ONE_IN = 3

/** Whether the lock asks several servers that know nothing of each other. */
const hasVotes = ({ groups }: LockSetup): boolean =>
  groups.some(({ definition, nodes }) => nodes.length >= 3 && definition.firstLeader === undefined)

const drawLockShape = (
  stream: Stream,
  setup: LockSetup,
  { networks, longOneIn, laterOneIn, spreadOneIn }: Shapes,
): Shape => {
  const { leaseMs, algorithm } = setup
  const latencyMs = pickOne(stream, networks)
  const isLong = stream.pick(longOneIn) === 0
  const isLater = !isLong && stream.pick(laterOneIn) === 0
  const turnout = isLong ? LONG_TURNOUT : isLater ? LATER_TURNOUT : pickOne(stream, TURNOUTS)
  const clients = pickOne(stream, turnout.clients)
  const rounds = pickOne(stream, turnout.rounds)
  const workMs = isLong ? drawLongWork(stream, setup, latencyMs) : drawShortWork(stream, setup)
  const usualMs = isLong || stream.pick(spreadOneIn) === 0 ? leaseMs : STARTS_WITHIN_MS
  // Requests that cross split the votes, so that a long hold depends on every server that has voted for it.
  const splitsVotes = isLong && hasVotes(setup) && stream.pick(2) === 0
  const startsWithinMs = splitsVotes ? latencyMs.maxMs / 2 : usualMs
  const mayNest = algorithm.claims.some(({ guarantee }) => guarantee === 'reentrancy')
  return {
    clients,
    rounds,
    workload: {
      startMs: drawStarts(stream, clients, startsWithinMs),
      workMs,
      thinkMs: pickOne(stream, [0, workMs]),
      retryMs: drawRetry(stream, leaseMs, clients),
      careful: stream.pick(2) === 0,
      ...(stream.pick(2) === 0 ? { storeTimeoutMs: Math.max(STORE_MIN_MS, leaseMs / 10) } : {}),
      ...(mayNest && stream.pick(2) === 0 ? { nested: true } : {}),
      ...(sharesProcess(setup) && stream.pick(SHARED_ONE_IN) === 0 ? { clientsPerProcess: 2 } : {}),
      ...(isLater ? { roundsWorkMs: drawRoundsWork(stream, setup, latencyMs, rounds) } : {}),
    },
    network: { latencyMs },
  }
}

const COORDINATORS_MAX = 3
const TRANSACTIONS_MAX = 3

/** The same for a commit protocol. Most coordinators start one after the other, because competing ones are refused. */
const drawCommitShape = (stream: Stream, { leaseMs }: LockSetup, { networks }: Shapes): Shape => {
  const clients = 1 + stream.pick(COORDINATORS_MAX)
  const spacedMs = pickOne(stream, [0, leaseMs / 50, leaseMs])
  return {
    clients,
    rounds: 1 + stream.pick(TRANSACTIONS_MAX),
    workload: {
      startMs: Array.from({ length: clients }, (_, index) => index * spacedMs),
      thinkMs: pickOne(stream, [leaseMs / 20, leaseMs]),
    },
    network: { latencyMs: pickOne(stream, networks) },
    services: stream.pick(2) === 0 ? {} : { participant: { votesNoOneIn: 2 + stream.pick(4) } },
  }
}

/** Draws clients, their work and their network. */
export const drawShape = (stream: Stream, setup: LockSetup, shapes: Shapes): Shape =>
  isProtocol(setup.algorithm)
    ? drawCommitShape(stream, setup, shapes)
    : drawLockShape(stream, setup, shapes)
