/** When drawn faults of a class begin and how long they last: aimed at events of clients, and scaled by the lease. */

import { isProtocol } from '#algorithms'
import { CLIENT_AIMS, pickMs, pickOne } from '#sim'
import type { Moment, Stream } from '#sim'
import type { LockWithClients } from '../../plan/lock-setup.ts'

/** Events of a coordinator at which faults are aimed. */
const COMMIT_AIMS = ['transaction-began', 'transaction-began', 'decided'] as const

/** A moment: three in four are aimed at an event of a client, sometimes a little later; the others are plain times. */
export const momentFor = (stream: Stream, targets: LockWithClients, client?: string): Moment => {
  if (stream.pick(4) === 0) return pickMs(stream, 0, targets.spanMs)
  const aim = {
    node: client ?? pickOne(stream, targets.clients),
    event: pickOne(stream, isProtocol(targets.algorithm) ? COMMIT_AIMS : CLIENT_AIMS),
    nth: 1 + stream.pick(2),
  }
  return stream.pick(2) === 0
    ? aim
    : { ...aim, afterMs: pickMs(stream, 0, pickOne(stream, [20, targets.leaseMs / 4])) }
}

/** A duration longer than the lease, so that the lock has expired by then. */
export const beyondLease = (stream: Stream, { leaseMs }: LockWithClients): number =>
  pickMs(stream, leaseMs * 1.05, leaseMs * 2.5)

/** A duration between 1 ms and two leases. */
export const anyLength = (stream: Stream, { leaseMs }: LockWithClients): number =>
  stream.pick(3) === 0 ? pickMs(stream, 1, leaseMs / 10) : pickMs(stream, leaseMs / 10, leaseMs * 2)
