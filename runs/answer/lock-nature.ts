/** What kind of lock it is: how long its lease is, whether it renews it, and what ends the lock of a dead client. */

import { isJobQueue } from '#algorithms'
import type { AnyLock } from '#algorithms'
import { SimulationError } from '#sim'
import { referenceOf } from '../plan/loaded.ts'
import { parsePlan, PLAN_FORMAT } from '../plan/plan.ts'
import type { Plan } from '../plan/plan.ts'
import { parametersOf } from '../plan/resolve.ts'
import { reactsToStop } from '../run/reacts-to-stop.ts'
import { run } from '../run/run-plan.ts'

/** The kind of a lock. */
export interface LockNature {
  /** Infinity if it has no lease. */
  readonly leaseMs: number
  readonly renews: boolean
  /** What ends the lock of a client that has crashed. */
  readonly carrier: 'lease' | 'connection' | 'nothing'
  /** Whether it is a job queue: any worker may end a lease that is over, and one loop sends the requests of all its holds. */
  readonly isQueue: boolean
  readonly reactsToStop: boolean
}

/** The second client only keeps the run going. */
const RETRY_MS = 20_000

/** Whether the lock ends with the connection of its holder, seen in one run in which the holder crashes. */
const endsWithConnection = (algorithm: AnyLock, parameters: Plan['parameters']): boolean => {
  const plan = parsePlan({
    format: PLAN_FORMAT,
    algorithm: referenceOf(algorithm),
    parameters,
    workload: { startMs: [0, RETRY_MS], retryMs: RETRY_MS },
    faults: [{ kind: 'crash', node: 'client-1', at: { node: 'client-1', event: 'granted' } }],
  })
  let isEnded = false
  try {
    run(plan, {
      algorithm,
      checkers: [],
      fact(event) {
        isEnded ||= event.kind === 'service-revoked' && event.cause === 'session-ended'
      },
    })
  } catch (error) {
    // The campaign reports errors of the lock's own code.
    if (!(error instanceof SimulationError)) throw error
  }
  return isEnded
}

const natureWith = (lock: AnyLock, given: Plan['parameters']): LockNature => {
  const parameters = parametersOf(lock, given) as never
  const leaseMs = lock.leaseMs(parameters)
  const common = { leaseMs, isQueue: isJobQueue(lock), reactsToStop: reactsToStop(lock) }
  if (leaseMs !== Infinity) {
    return { ...common, renews: lock.holdMaxMs?.(parameters) === Infinity, carrier: 'lease' }
  }
  return {
    ...common,
    renews: false,
    carrier: endsWithConnection(lock, given) ? 'connection' : 'nothing',
  }
}

const known = new WeakMap<AnyLock, Map<string, LockNature>>()

/** The kind of a lock with these parameters. */
export const measureNature = (lock: AnyLock, parameters: Plan['parameters']): LockNature => {
  const natures = known.get(lock) ?? new Map<string, LockNature>()
  const key = JSON.stringify(parameters)
  const nature = natures.get(key) ?? natureWith(lock, parameters)
  known.set(lock, natures.set(key, nature))
  return nature
}
