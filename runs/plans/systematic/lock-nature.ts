/** What kind of lock it is: how long its lease is, whether it renews it, and what ends the lock of a dead client. */

import { leaseMsOf } from '#algorithms'
import type { AnyAlgorithm } from '#algorithms'
import type { FactEvent } from '#sim'
import type { LockNature } from '../../engine/endings/failed-run.ts'
import type { Plan, PlanInput } from '../../engine/plan/plan.ts'
import { parametersOf } from '../../engine/plan/resolve.ts'
import { reactsToStop } from '../../engine/runner/reacts-to-stop.ts'
import { tryTrial } from '../../engine/runner/trial.ts'
import { measureIntent } from '../../engine/runner/measure-lock.ts'

/** The second client only keeps the run going. */
const RETRY_MS = 20_000

/** Whether the lock ends with the connection of its holder, seen in one run in which the holder crashes. */
const endsWithConnection = (algorithm: AnyAlgorithm, parameters: Plan['parameters']): boolean => {
  const plan: Partial<PlanInput> = {
    parameters,
    workload: { startMs: [0, RETRY_MS], retryMs: RETRY_MS },
    faults: [{ kind: 'crash', node: 'client-1', at: { node: 'client-1', event: 'granted' } }],
  }
  let isEnded = false
  const fact = (event: FactEvent): void => {
    isEnded ||= event.kind === 'service-revoked' && event.cause === 'session-ended'
  }
  tryTrial(algorithm, plan, { fact })
  return isEnded
}

const natureWith = (lock: AnyAlgorithm, given: Plan['parameters']): LockNature => {
  const parameters = parametersOf(lock, given) as never
  const leaseMs = leaseMsOf(lock, parameters)
  const hasLease = leaseMs !== Infinity
  const renews = hasLease && lock.holdMaxMs?.(parameters) === Infinity
  return {
    leaseMs,
    renews,
    carrier: hasLease ? 'lease' : endsWithConnection(lock, given) ? 'connection' : 'nothing',
    expiresOnServer: lock.realCode?.observed.expiresOnServer === true,
    holderBy: lock.realCode?.observed.holderBy,
    reactsToStop: reactsToStop(lock),
    intent: measureIntent(lock, given, { leaseMs, renews }),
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
