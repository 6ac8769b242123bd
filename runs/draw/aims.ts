/** The events to which a drawn fault is moved: of a client, of a server of the lock or of the store. */

import { isProtocol } from '#algorithms'
import { CLIENT_AIMS, drawMomentAfter, pickOne } from '#sim'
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

/** A moment while requests are in flight: a fault then leaves them half done. */
export const requestMoment = (
  stream: Stream,
  { clients }: LockWithClients,
  latencyMs: number,
  client: string | undefined,
): Moment => {
  const aim = { node: client ?? pickOne(stream, clients), event: pickOne(stream, REQUESTS) }
  return drawMomentAfter(stream, aim, [1, 2, 3], [latencyMs * FEW_LATENCIES])
}

/** Occurrences of an event at which faults are aimed: mostly the first. */
const OCCURRENCES = [1, 1, 1, 1, 1, 1, 2, 2, 2, 3] as const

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
  return drawMomentAfter(stream, aim, OCCURRENCES, [
    0,
    latencyMs * FEW_LATENCIES,
    latencyMs * FEW_LATENCIES,
    latencyMs * MANY_LATENCIES,
    leaseMs / 10,
    leaseMs / 4,
  ])
}
