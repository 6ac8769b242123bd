/** The part of a drawn plan that does not depend on its faults: clients, when they start, how long they work, and their network. */

import { pickMs, pickOne } from '#sim'
import type { Stream } from '#sim'
import type { LockSetup } from '../../plan/lock-setup.ts'
import type { Latency, Shape, Shapes } from '../workload.ts'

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

/** In one in `SHARED_ONE_IN` plans two clients share a process, if this can affect the lock. */
const SHARED_ONE_IN = 3

/** Whether the lock asks several servers that know nothing of each other. */
const hasVotes = ({ groups }: LockSetup): boolean =>
  groups.some(({ definition, nodes }) => nodes.length >= 3 && definition.firstLeader === undefined)

/** Draws clients, their work and their network. */
export const drawLockShape = (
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
      ...(algorithm.sharesProcess === true && stream.pick(SHARED_ONE_IN) === 0
        ? { clientsPerProcess: 2 }
        : {}),
      ...(isLater ? { roundsWorkMs: drawRoundsWork(stream, setup, latencyMs, rounds) } : {}),
    },
    network: { latencyMs },
  }
}
