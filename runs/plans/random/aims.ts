/** The events to which a drawn fault is moved: of a client, of a server of the lock or of the store. */

import { drawMomentAfter, pickOne } from '#sim'
import type { Moment, Stream } from '#sim'
import type { LockWithClients } from '../../engine/plan/lock-setup.ts'
import { workloadOf } from '../../engine/workloads/index.ts'

/** A request is answered within `FEW_LATENCIES`, a few requests within `MANY_LATENCIES`. */
const FEW_LATENCIES = 4
const MANY_LATENCIES = 16

/** A moment while requests are in flight: a fault then leaves them half done. */
export const requestMoment = (
  stream: Stream,
  { algorithm, clients }: LockWithClients,
  latencyMs: number,
  client: string | undefined,
): Moment => {
  const { requestAims } = workloadOf(algorithm).plans
  const aim = { node: client ?? pickOne(stream, clients), event: pickOne(stream, requestAims) }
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
  const { aims, drawAim } = workloadOf(algorithm).plans
  const aim = drawAim?.(stream, targets, client) ?? pickOne(stream, aims(targets))
  return drawMomentAfter(stream, aim, OCCURRENCES, [
    0,
    latencyMs * FEW_LATENCIES,
    latencyMs * FEW_LATENCIES,
    latencyMs * MANY_LATENCIES,
    leaseMs / 10,
    leaseMs / 4,
  ])
}
