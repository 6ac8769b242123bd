/** How long the drawn faults of servers and of the network last, scaled by the lease. */

import { pickMs } from '#sim'
import type { Stream } from '#sim'
import type { LockWithClients } from '../../../engine/plan/lock-setup.ts'

/** A duration between 1 ms and two leases. */
export const anyLength = (stream: Stream, { leaseMs }: LockWithClients): number =>
  stream.pick(3) === 0 ? pickMs(stream, 1, leaseMs / 10) : pickMs(stream, leaseMs / 10, leaseMs * 2)
