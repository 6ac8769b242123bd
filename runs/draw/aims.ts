/** When a drawn fault begins: at an event of a client, of a server of the lock or of the store, or a little later. */

import { isProtocol } from '#algorithms'
import { CLIENT_AIMS, pickMs, pickOne } from '#sim'
import type { Aim, Moment, Stream } from '#sim'
import type { LockWithClients } from '../plan/lock-setup.ts'

/** Events that only some clients have, and rarely. */
const RARE = ['denied', 'released', 'queued', 'reentered', 'leaving-inner', 'lost'] as const

/** Events during which requests to the lock's servers are in flight. */
const REQUESTS = ['acquiring', 'releasing'] as const

/** An event of a lock, preferably of `client`, the one that the fault hits. */
const ofLock = (stream: Stream, targets: LockWithClients, client: string | undefined): Aim => {
  const { clients, servers, stores } = targets
  const node = client !== undefined && stream.pick(4) !== 0 ? client : pickOne(stream, clients)
  switch (stream.pick(8)) {
    case 0:
      return { node, event: pickOne(stream, RARE) }
    case 1:
      return servers.length === 0 || stream.pick(2) === 0
        ? { node: pickOne(stream, stores), event: pickOne(stream, ['store-read', 'store-written']) }
        : {
            node: pickOne(stream, servers),
            event: pickOne(stream, ['service-granted', 'service-revoked']),
          }
    default:
      return { node, event: pickOne(stream, CLIENT_AIMS) }
  }
}

/** Events after which a fault is most likely to disturb a commit protocol. */
export const commitAims = ({ clients, servers }: LockWithClients): readonly Aim[] => [
  ...clients.flatMap((node) => [
    { node, event: 'transaction-began' as const },
    { node, event: 'decided' as const },
  ]),
  ...servers.flatMap((node) => [
    { node, event: 'voted' as const },
    { node, event: 'pre-committed' as const },
    { node, event: 'decided' as const },
  ]),
]

/** A request is answered within `FEW_LATENCIES`, a few requests within `MANY_LATENCIES`. */
const FEW_LATENCIES = 4
const MANY_LATENCIES = 16

/** Highest occurrence of an event at which faults are aimed; mostly the first is chosen. */
const NTH_MAX = 3

/** A moment while requests are in flight: a fault then leaves them half done. */
export const requestMoment = (
  stream: Stream,
  { clients }: LockWithClients,
  latencyMs: number,
  client: string | undefined,
): Moment => ({
  node: client ?? pickOne(stream, clients),
  event: pickOne(stream, REQUESTS),
  nth: 1 + stream.pick(NTH_MAX),
  afterMs: eighths(stream, latencyMs * FEW_LATENCIES),
})

/** A moment aimed at an event: right then, within some latencies, or within a part of the lease. */
export const aimedMoment = (
  stream: Stream,
  targets: LockWithClients,
  latencyMs: number,
  client: string | undefined,
): Moment => {
  const { algorithm, leaseMs } = targets
  const aim = isProtocol(algorithm)
    ? pickOne(stream, commitAims(targets))
    : ofLock(stream, targets, client)
  const at = { ...aim, nth: 1 + stream.pick(1 + stream.pick(NTH_MAX)) }
  const withinMs = pickOne(stream, [
    0,
    latencyMs * FEW_LATENCIES,
    latencyMs * FEW_LATENCIES,
    latencyMs * MANY_LATENCIES,
    leaseMs / 10,
    leaseMs / 4,
  ])
  if (withinMs === 0) return at
  return { ...at, afterMs: eighths(stream, withinMs) }
}

/** Times are multiples of 1/8 ms; within a few ms any of them can be drawn. */
const FEW_MS = 20
const eighths = (stream: Stream, withinMs: number): number =>
  withinMs <= FEW_MS ? stream.pick(Math.round(withinMs * 8) + 1) / 8 : pickMs(stream, 0, withinMs)
