/** What the server tells locksim about a request: where it can stall, where a real server may differ, and the cycle of its deadlock. */

import type { LockWait } from '../../../kernel/trace.ts'
import type { StallPoint } from '../../../services/service.ts'
import { isSynchronous } from '../../../services/sql/replication.ts'
import { stalled } from '../../../services/sql/waits.ts'
import type { Execution } from '../../../services/sql/waits.ts'
import type { Running } from './backend.ts'
import { raiseFor } from './errors.ts'
import type { Answered, IntendedDifference } from '../../../services/sql/client-requests.ts'

export interface RequestNotes {
  readonly stallPoints: Record<StallPoint, number>
  differences?: Set<IntendedDifference>
  deadlock?: readonly LockWait[]
  /** The tag of the last change within a function. It counts no rows if that change failed. */
  innerTag?: string
}

export const emptyNotes = (): RequestNotes => ({ stallPoints: { snapshot: 0, lock: 0 } })

/** Lets the statement stall here. Returns whether it did. */
export function* passPoint(
  { state, session, notes }: Running,
  point: StallPoint,
): Execution<boolean> {
  if (notes !== undefined) notes.stallPoints[point]++
  const hasStalled = yield* stalled(state, session, point)
  return hasStalled && session.deadlineMs <= state.nowMs ? raiseFor('canceled') : hasStalled
}

export const noteDifference = ({ notes }: Running, difference: IntendedDifference): void => {
  if (notes !== undefined) (notes.differences ??= new Set()).add(difference)
}

export const noteInnerTag = ({ notes }: Running, tag: string): void => {
  if (notes !== undefined) notes.innerTag = tag
}

/** A synchronous replica of the model applies each commit before it acknowledges it. */
export const noteReplicaRead = (running: Running): void => {
  if (running.state.role === 'replica' && isSynchronous(running.state))
    noteDifference(running, 'applied-at-once')
}

export const replyFieldsOf = ({
  stallPoints,
  differences,
  deadlock,
}: RequestNotes): Partial<Answered> => ({
  ...(stallPoints.snapshot + stallPoints.lock > 1 && { stallPoints }),
  ...(differences && { differences: [...differences] }),
  ...(deadlock && { deadlock }),
})
