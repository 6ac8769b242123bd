/** Measures by trial runs what a lock does not declare: what ends the lock of a dead client, and whether a holder tries to renew. */

import type { AnyAlgorithm } from '#algorithms'
import { isRealCode } from '#algorithms'
import { SimulationError } from '#sim'
import type { FactEvent } from '#sim'
import { RACE_MS } from '../../engine/endings/hindrances.ts'
import { holdRecordsAt } from '../../engine/endings/hold-records.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { effectOf } from '../../engine/requests/deciding-requests.ts'
import { isRead } from '../../engine/requests/traced-requests.ts'
import type { TracedRequest, TracedRun } from '../../engine/requests/traced-requests.ts'
import { unsentRenewalIn } from '../../engine/requests/renewal-timer.ts'
import { lockSetupWith } from '../../engine/run/resolve-plan.ts'
import { workloadOf } from '../../engine/workloads/index.ts'
import type { LockSetup, MeasuredLock } from '../plan/lock-setup.ts'
import type { PlanInput } from '../plan/plan.ts'
import { measureLoss } from './measure-loss.ts'
import { reactsToStop } from './reacts-to-stop.ts'
import type { Runner } from './runner.ts'
import { STEADY_NETWORK, trialPlan, tryTrial } from './trial.ts'

/** A job of so many leases needs several renewals. */
export const LONG_WORK_LEASES = 3.5

const EVENTS_MAX = 30_000

const firstHolderIn = ({ facts }: Pick<TracedRun, 'facts'>) =>
  [...holdRecordsAt(facts, Infinity).values()].find((one) => one.enteredMs !== undefined)

/** What the first holder sends while it only waits for its work. */
const whileWorking = ({ result, facts, requests }: TracedRun): readonly TracedRequest[] => {
  const hold = firstHolderIn({ facts })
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
const triesToRenew = (runner: Runner, parameters: Plan['parameters'], leaseMs: number): boolean => {
  const workMs = LONG_WORK_LEASES * leaseMs
  const plan = trialPlan(runner.algorithm, {
    parameters,
    clients: 1,
    network: STEADY_NETWORK,
    workload: { scripts: [[{ workMs }, { atMs: 2 * workMs }]] },
    horizonMs: 2 * workMs,
    eventsMax: EVENTS_MAX,
  })
  try {
    const traced = runner.run(plan, 'requests', { checkers: [], lines: 'none' })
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

/** Whether a holder has a timer for a renewal, which is stopped inside its process. */
const setsRenewalTimer = (runner: Runner, leaseMs: number): boolean => {
  const workMs = 2 * leaseMs
  const plan = trialPlan(runner.algorithm, {
    clients: 1,
    rounds: 1,
    network: STEADY_NETWORK,
    workload: { scripts: [[{ workMs }]] },
    horizonMs: 2 * workMs,
    eventsMax: EVENTS_MAX,
  })
  try {
    const log = runner.run(plan, 'log', { checkers: [], until: ({ kind }) => kind === 'releasing' })
    const hold = firstHolderIn(log)
    return (
      hold !== undefined && unsentRenewalIn(log, hold, hold.releasingMs ?? Infinity) !== undefined
    )
  } catch (error) {
    if (error instanceof SimulationError) return false
    throw error
  }
}

/** Whether a holder sends anything during a long job, be it only the heartbeat of a session, and keeps the lock against a rival. */
const keepsLongWork = (
  runner: Runner,
  parameters: Plan['parameters'],
  leaseMs: number,
): boolean => {
  const workMs = LONG_WORK_LEASES * leaseMs
  const plan: Partial<PlanInput> = {
    parameters,
    network: STEADY_NETWORK,
    workload: { scripts: [[{ workMs }], [{ atMs: leaseMs / 2 }]], retryMs: leaseMs / 2 },
    horizonMs: workMs + leaseMs,
    eventsMax: EVENTS_MAX,
  }
  let [grants, isKept, hasSent] = [0, false, false]
  tryTrial(runner, plan, {
    lines: 'none',
    record({ kind, node, atMs }) {
      hasSent ||= kind === 'request-sent' && node === 'client-1' && atMs > leaseMs && atMs < workMs
    },
    until({ kind, node }) {
      isKept ||= kind === 'releasing' && node === 'client-1' && grants === 1
      if (kind === 'granted') grants++
      return isKept || grants > 1 || kind === 'service-revoked' || kind === 'lost'
    },
  })
  return isKept && hasSent
}

/** A renewal that never works is still meant to renew. */
const measureRenewal = (runner: Runner, setup: LockSetup, given: Plan['parameters']) => {
  const { algorithm: lock, ttlMs, renews } = setup
  if (
    workloadOf(lock).search.systematic !== 'lock' ||
    lock.realCode?.observed.work?.ms === Infinity
  )
    return undefined
  if (renews) return 'renews'
  if (ttlMs === Infinity || lock.holdMaxMs !== undefined) return 'none'
  // Real code has had this trial while it was loaded.
  if (!isRealCode(lock) && keepsLongWork(runner, given, ttlMs)) return 'renews'
  const tries =
    triesToRenew(runner, given, ttlMs) || (isRealCode(lock) && setsRenewalTimer(runner, ttlMs))
  return tries ? 'tries' : 'none'
}

/** The second client only keeps the run going. */
const RETRY_MS = 20_000

/** What ends the hold of a dead client if there is no lease, seen in one run in which the holder crashes. */
const measureCarrier = (runner: Runner, parameters: Plan['parameters']) => {
  const plan: Partial<PlanInput> = {
    parameters,
    workload: { startMs: [0, RETRY_MS], retryMs: RETRY_MS },
    faults: [{ kind: 'crash', node: 'client-1', at: { node: 'client-1', event: 'granted' } }],
  }
  let isEnded = false
  const fact = (event: FactEvent): void => {
    isEnded ||= event.kind === 'service-revoked' && event.cause === 'session-ended'
  }
  tryTrial(runner, plan, { fact })
  return isEnded ? 'connection' : 'nothing'
}

/** By lock and parameters. Each part of a campaign has its own runner, and would measure the same. */
const known = new WeakMap<AnyAlgorithm, Map<string, MeasuredLock>>()

/** What trial runs show of the runner's lock with these parameters. They are made once. */
export const measureLock = (runner: Runner, parameters: Plan['parameters']): MeasuredLock => {
  const { algorithm } = runner
  const ofLock = known.get(algorithm) ?? new Map<string, MeasuredLock>()
  const key = JSON.stringify(parameters)
  const measure = (setup: LockSetup): MeasuredLock => {
    const carrier = setup.ttlMs === Infinity ? measureCarrier(runner, parameters) : 'lease'
    const renewal = measureRenewal(runner, setup, parameters)
    const mayBeTold = renewal === 'renews' || (renewal === 'none' && carrier === 'connection')
    return {
      ...algorithm.realCode?.observed,
      carrier,
      reactsToStop: reactsToStop(algorithm),
      renewal,
      ...(mayBeTold && measureLoss(runner, setup, parameters)),
    }
  }
  const measured = ofLock.get(key) ?? measure(lockSetupWith(algorithm, parameters))
  known.set(algorithm, ofLock.set(key, measured))
  return measured
}
