/** Moments and durations of scenarios for a lock with its own `work`, which ignores the `workMs` of a plan. */

import type { ObservedWork } from '#algorithms'
import { HOST_OPERATION } from '#sim'
import { spokenDuration } from '../../engine/plan/fault-words.ts'
import { STORE } from '../../engine/plan/lock-setup.ts'
import type { LockSetup } from '../../engine/plan/lock-setup.ts'
import type { ScenarioPlan, Skip } from '../../engine/plan/plan.ts'

type Work = Pick<ObservedWork, 'ms' | 'requests'>

/** The index of the last write among the requests; -1 if there is none. */
export const lastWriteOf = ({ requests }: Work): number =>
  requests.findLastIndex(({ writes }) => writes)

/** The moment at which client-1, the first holder, has decided on its last write and has not sent it yet. */
const beforeLastWrite = (work: Work) => {
  const previous = work.requests[lastWriteOf(work) - 1]
  if (previous === undefined) return { node: 'client-1', event: 'granted' } as const
  const event = previous.writes ? 'store-written' : 'store-read'
  return { node: STORE, event, nth: previous.nth } as const
}

/** A moment after client-1 has read and before it writes, if its work takes a tenth of the lease. */
export const duringWork = ({ algorithm: { realCode }, leaseMs }: LockSetup) =>
  realCode?.observed.work === undefined
    ? ({ node: 'client-1', event: 'read-returned', afterMs: leaseMs / 20 } as const)
    : beforeLastWrite(realCode.observed.work)

/** The reason to skip a scenario that delays a request of the work. */
export const withoutRequest = (need: string): Skip => ({
  skip: `${need} with fetch or http; without work, locksim uses its own store`,
})

/**
 * A plan in which a client must hold the lock for `workMs` of the plan. If the lock's own work is shorter, the client waits for the rest
 * of that time for the answer to its first request.
 */
export const withSlowWork = (
  setup: LockSetup,
  client: string,
  plan: ScenarioPlan,
  workMs = plan.workload?.workMs ?? 0,
): ScenarioPlan | Skip => {
  const work = setup.algorithm.realCode?.observed.work
  if (work === undefined || work.ms >= workMs) return plan
  if (work.requests.length === 0) {
    return withoutRequest(`its work would have to take ${spokenDuration(workMs)} or send a request`)
  }
  const slowAnswer = {
    kind: 'message',
    action: 'delay',
    from: STORE,
    to: client,
    operation: HOST_OPERATION,
    at: { node: client, event: 'granted' },
    byMs: Math.ceil(workMs - work.ms),
  } as const
  return { ...plan, faults: [...(plan.faults ?? []), slowAnswer] }
}
