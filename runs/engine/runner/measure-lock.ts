/** What a lock is meant to do. A renewal that never works is still meant to renew. */

import type { AnyAlgorithm } from '#algorithms'
import { SimulationError } from '#sim'
import type { LockIntent, LockNature } from '../../engine/endings/failed-run.ts'
import { RACE_MS } from '../../engine/endings/hindrances.ts'
import { holdRecordsAt } from '../../engine/endings/hold-records.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { effectOf } from '../../engine/requests/deciding-requests.ts'
import { isRead, traceRequests } from '../../engine/requests/traced-requests.ts'
import type { TracedRequest, TracedRun } from '../../engine/requests/traced-requests.ts'
import { lockSetupWith } from '../../engine/run/resolve-plan.ts'
import { trialPlan } from './trial.ts'
import { workloadOf } from '../../engine/workloads/index.ts'

/** The fixed runs have no jitter, so that a fault can be aimed at a request by its time. */
export const STEADY_NETWORK = { latencyMs: { minMs: 1, maxMs: 1 } } as const

/** A job of so many leases needs several renewals. */
export const LONG_WORK_LEASES = 3.5

const EVENTS_MAX = 30_000

/** What the first holder sends while it only waits for its work. */
const whileWorking = ({ result, facts, requests }: TracedRun): readonly TracedRequest[] => {
  const hold = [...holdRecordsAt(facts, Infinity).values()].find(
    (one) => one.enteredMs !== undefined,
  )
  const { enteredMs = 0, releasingMs = Infinity } = hold ?? {}
  const untilMs = releasingMs - (result.algorithm.realCode?.observed.work?.ms ?? 0) - RACE_MS
  return requests.filter(
    (one) => one.client === hold?.client && one.atMs > enteredMs + RACE_MS && one.atMs < untilMs,
  )
}

/** The same without plain reads. */
export const renewalsIn = (traced: TracedRun) =>
  whileWorking(traced).filter((one) => !isRead(one) && effectOf(one) !== 'frees')

/** Whether a holder sends requests that it does not send without the lock. */
const triesToRenew = (
  algorithm: AnyAlgorithm,
  parameters: Plan['parameters'],
  leaseMs: number,
): boolean => {
  const workMs = LONG_WORK_LEASES * leaseMs
  const plan = trialPlan(algorithm, {
    parameters,
    clients: 1,
    network: STEADY_NETWORK,
    workload: { scripts: [[{ workMs }, { atMs: 2 * workMs }]] },
    horizonMs: 2 * workMs,
    eventsMax: EVENTS_MAX,
  })
  try {
    const traced = traceRequests(plan, { algorithm, checkers: [], lines: 'none' })
    const idle = traced.requests.filter(
      ({ stage, atMs }) => stage === 'idle' && atMs > workMs + leaseMs,
    )
    const shapes = renewalsIn(traced)
      .map(({ shape }) => shape)
      .filter((shape) => idle.every((one) => one.shape !== shape))
    // The first beat of a heartbeat may look different, because it loads a script.
    return idle.length === 0 ? shapes.length > 0 : new Set(shapes).size < shapes.length
  } catch (error) {
    // The runs that follow report it.
    if (error instanceof SimulationError) return false
    throw error
  }
}

/** The intent of a lock; undefined for other workloads, and if its work never ends. */
export const measureIntent = (
  lock: AnyAlgorithm,
  parameters: Plan['parameters'],
  { leaseMs, renews }: Pick<LockNature, 'leaseMs' | 'renews'>,
): LockIntent | undefined => {
  if (workloadOf(lock).search !== 'lock' || lock.realCode?.observed.work?.ms === Infinity)
    return undefined
  const { leaseMs: scaleMs, holdMaxMs } = lockSetupWith(lock, parameters)
  const isSettled = leaseMs === Infinity || lock.holdMaxMs !== undefined
  const tries = !isSettled && triesToRenew(lock, parameters, leaseMs)
  return {
    renewal: renews ? 'renews' : tries ? 'tries' : 'none',
    workMaxMs: Math.min(leaseMs, holdMaxMs),
    ownWorkMs: lock.realCode?.observed.work?.ms ?? 0,
    scaleMs,
    takesLost: lock.realCode?.observed.takesLost === true,
    tellsBy: lock.realCode?.notes.lossReport?.by,
    callsWork: lock.realCode?.hooks.workControl?.fail !== undefined,
    worksInTransaction: lock.realCode?.hooks.transaction !== undefined,
    staysAfterRelease: lock.staysAfterRelease === true,
  }
}
