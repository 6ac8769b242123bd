/** The registry of scenarios: one line per scenario. */

import { isLock, isProtocol } from '#algorithms'
import type { AnyAlgorithm, Due, Fencing, JobQueue } from '#algorithms'
import { othersStartMs, startDelayMs, WORKERS_NETWORK } from '../plan/worker-plan.ts'
import { withMoreWork } from '../plan/defaults.ts'
import { neededDue, OTHERS_LATE_MS, scaledToPeriod, whyNoDue, withDue } from '../plan/due.ts'
import { referenceOf } from '../plan/loaded.ts'
import { entryNamed } from '../plan/names.ts'
import { parsePlan, PLAN_FORMAT } from '../plan/plan.ts'
import type { Plan } from '../plan/plan.ts'
import { parametersOf } from '../plan/resolve.ts'
import { statedFor } from '../plan/service-options.ts'
import type { StatedOptions } from '../plan/service-options.ts'
import { calm, slowHolder } from './calm.ts'
import { clockJump, clockJumpAllHeld } from './clock-jump.ts'
import { commitCalm, participantCrash } from './commit-calm.ts'
import {
  coordinatorCrash,
  coordinatorCrashAfterDecision,
  coordinatorCrashMidDecision,
  coordinatorLost,
} from './coordinator-crash.ts'
import { crashRestart } from './crash-restart.ts'
import { diskStall } from './disk-stall.ts'
import { failover } from './failover.ts'
import { gcPause } from './gc-pause.ts'
import { lateAbort, lateDecision } from './late-abort.ts'
import { lateReply } from './late-reply.ts'
import { lateRequest } from './late-request.ts'
import { lateWrite } from './late-write.ts'
import { pauseAfterCheck } from './pause-after-check.ts'
import { clientClockBack, pauseInFlight, vmSuspend } from './pause-in-flight.ts'
import { preCommitPartition } from './pre-commit-partition.ts'
import { rateDrift } from './rate-drift.ts'
import { rollingDeploy } from './rolling-deploy.ts'
import { onStatedServers } from './stated-servers.ts'
import { lockSetupOf } from '../plan/lock-setup.ts'
import type { Scenario, ScenarioPlan } from './scenario.ts'

export type { LockSetup } from '../plan/lock-setup.ts'
export type { Scenario, ScenarioPlan } from './scenario.ts'

/** Every scenario. */
export const scenarios: readonly Scenario[] = [
  calm,
  slowHolder,
  gcPause,
  clockJump,
  clockJumpAllHeld,
  crashRestart,
  pauseInFlight,
  pauseAfterCheck,
  clientClockBack,
  vmSuspend,
  lateReply,
  lateRequest,
  lateWrite,
  rateDrift,
  failover,
  diskStall,
  rollingDeploy,
  commitCalm,
  participantCrash,
  coordinatorCrash,
  coordinatorCrashMidDecision,
  coordinatorCrashAfterDecision,
  coordinatorLost,
  preCommitPartition,
  lateAbort,
  lateDecision,
]

/**
 * The scenario of this name.
 *
 * @throws InputError that names the nearest known scenario
 */
export const scenarioNamed = (name: string): Scenario => entryNamed('scenario', name, scenarios)

/** Settings that override those of the scenario. */
export interface Overrides {
  readonly parameters?: Readonly<Record<string, number | boolean | string>>
  readonly clients?: number
  readonly servers?: number
  readonly rounds?: number
  readonly fencing?: Fencing
  /** What the user's servers are like, e.g. `{ persistence: 'always' }`. */
  readonly service?: StatedOptions
  /** When work is due. */
  readonly due?: Due
}

/** The longest lease for which the default times of a plan are enough. Up to here they stay, so that a scenario keeps its plan. */
const USUAL_LEASE_MS_MAX = 60_000

/** A scenario takes some leases, so a long lease needs a longer run. */
const timesFor = (leaseMs: number): ScenarioPlan =>
  leaseMs > USUAL_LEASE_MS_MAX ? { horizonMs: 4 * leaseMs, progressWithinMs: 2 * leaseMs } : {}

/** The same timeline for the workers of a job queue. */
const withWorkers = (plan: ScenarioPlan, { firstJobMs }: JobQueue): ScenarioPlan => {
  const delayMs = startDelayMs(firstJobMs)
  const startMs = (plan.workload?.startMs ?? [0]).map((ms) =>
    ms === 0 ? 0 : Math.min(delayMs + ms, othersStartMs(firstJobMs)),
  )
  const faults = (plan.faults ?? []).map((fault) =>
    typeof fault.at === 'number' ? { ...fault, at: delayMs + fault.at } : fault,
  )
  return { network: WORKERS_NETWORK, ...plan, workload: { ...plan.workload, startMs }, faults }
}

/** The due time with the fault, and two for its consequences. */
const DUE_ROUNDS = 3

/** The same timeline for work that is due at certain times. */
const withDueTimes = (plan: Plan, algorithm: AnyAlgorithm, due: Due): Plan => {
  const { rounds, workload } = plan
  const startMs = workload.startMs.map((ms) => Math.min(ms, OTHERS_LATE_MS))
  const timed = {
    ...plan,
    rounds: Math.max(rounds, DUE_ROUNDS),
    workload: { ...workload, startMs },
  }
  return withDue(timed, algorithm, due)
}

/** The plan of a scenario for a lock, or the reason why it does not apply to the lock. */
export const planScenario = (
  scenario: Scenario,
  algorithm: AnyAlgorithm,
  seed: number,
  overrides: Overrides = {},
): Plan | { readonly skip: string } => {
  const given = overrides.parameters ?? {}
  const usual = lockSetupOf(algorithm, parametersOf(algorithm, given), overrides.servers)
  const due =
    whyNoDue(algorithm) === undefined ? (overrides.due ?? neededDue(algorithm)) : undefined
  const setup = due === undefined ? usual : scaledToPeriod(usual, due)
  const about = isProtocol(algorithm) ? 'commits' : 'locks'
  if ((scenario.about ?? 'locks') !== about) {
    return { skip: `it is for ${about === 'commits' ? 'locks' : 'commit protocols'}` }
  }
  const plan = scenario.plan(setup)
  if ('skip' in plan) return plan
  const stated = statedFor(algorithm, overrides.service)
  const skip = scenario.ruledOut?.(stated)
  if (skip !== undefined) return { skip }
  const { servers, fencing } = overrides
  const planned = parsePlan({
    format: PLAN_FORMAT,
    algorithm: referenceOf(algorithm),
    scenario: scenario.name,
    seed,
    ...timesFor(setup.leaseMs),
    ...(isLock(algorithm) && algorithm.jobQueue ? withWorkers(plan, algorithm.jobQueue) : plan),
    parameters: { ...plan.parameters, ...given },
    ...(servers === undefined ? {} : { servers }),
    ...(fencing === undefined ? {} : { store: { fencing } }),
  })
  const timed = due === undefined ? planned : withDueTimes(planned, algorithm, due)
  return parsePlan(withMoreWork(onStatedServers(timed, stated), overrides))
}
