/** What kind of lock it is: how long its lease is, whether it renews it, and what ends the lock of a dead client. */

import { leaseMsOf } from '#algorithms'
import type { AnyAlgorithm } from '#algorithms'
import { SimulationError } from '#sim'
import type { LockNature } from '../endings/lost-grant.ts'
import { referenceOf } from '../plan/loaded.ts'
import { parsePlan, PLAN_FORMAT } from '../plan/plan.ts'
import type { Plan } from '../plan/plan.ts'
import { parametersOf } from '../plan/resolve.ts'
import { reactsToStop } from '../run/reacts-to-stop.ts'
import { run } from '../run/run-plan.ts'

/** The second client only keeps the run going. */
const RETRY_MS = 20_000

/** Whether the lock ends with the connection of its holder, seen in one run in which the holder crashes. */
const endsWithConnection = (algorithm: AnyAlgorithm, parameters: Plan['parameters']): boolean => {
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

const natureWith = (lock: AnyAlgorithm, given: Plan['parameters']): LockNature => {
  const parameters = parametersOf(lock, given) as never
  const leaseMs = leaseMsOf(lock, parameters)
  const common = { leaseMs, reactsToStop: reactsToStop(lock) }
  if (leaseMs !== Infinity) {
    return { ...common, renews: lock.holdMaxMs?.(parameters) === Infinity, carrier: 'lease' }
  }
  return {
    ...common,
    renews: false,
    carrier: endsWithConnection(lock, given) ? 'connection' : 'nothing',
  }
}

const known = new WeakMap<AnyAlgorithm, Map<string, LockNature>>()

/** The kind of a lock with these parameters. */
export const measureNature = (lock: AnyAlgorithm, parameters: Plan['parameters']): LockNature => {
  const natures = known.get(lock) ?? new Map<string, LockNature>()
  const key = JSON.stringify(parameters)
  const nature = natures.get(key) ?? natureWith(lock, parameters)
  known.set(lock, natures.set(key, nature))
  return nature
}
