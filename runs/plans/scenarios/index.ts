/** The registry of scenarios: one line per scenario. */

import { isOperation } from '#algorithms'
import type { AnyAlgorithm, Fencing } from '#algorithms'
import { settingsIn } from '../../engine/plan/workload-settings.ts'
import type { WorkloadSettings } from '../../engine/plan/workload-settings.ts'
import { given, withMoreWork } from '../../engine/plan/defaults.ts'
import { referenceOf } from '../../engine/plan/loaded.ts'
import { entryNamed } from '../../engine/plan/names.ts'
import { parsePlan, PLAN_FORMAT } from '../../engine/plan/plan.ts'
import type { Plan, ScenarioPlan, Skip } from '../../engine/plan/plan.ts'
import { statedFor } from '../../engine/plan/service-options.ts'
import type { StatedOptions } from '../../engine/plan/service-options.ts'
import { lockSetupWith } from '../../engine/run/resolve-plan.ts'
import { workloadOf } from '../../engine/workloads/index.ts'
import { calm, slowHolder } from './calm.ts'
import { clientCrash } from './client-crash.ts'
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
import { partition } from './partition.ts'
import { pauseAfterCheck } from './pause-after-check.ts'
import { clientClockBack, pauseInFlight, vmSuspend } from './pause-in-flight.ts'
import { preCommitPartition } from './pre-commit-partition.ts'
import { rateDrift } from './rate-drift.ts'
import { rollingDeploy } from './rolling-deploy.ts'
import { onStatedServers } from './stated-servers.ts'
import type { Scenario } from './scenario.ts'

export type { LockSetup } from '../../engine/plan/lock-setup.ts'
export type { ScenarioPlan } from '../../engine/plan/plan.ts'
export type { Scenario } from './scenario.ts'

/** Every scenario. */
export const scenarios: readonly Scenario[] = [
  calm,
  slowHolder,
  gcPause,
  clientCrash,
  partition,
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

/** What a user can set for all plans of a lock. */
export interface ClassOverrides extends WorkloadSettings {
  readonly parameters?: Readonly<Record<string, number | boolean | string>>
  readonly fencing?: Fencing
  /** What the user's servers are like, e.g. `{ persistence: 'always' }`. Random plans have no faults that this rules out. */
  readonly service?: StatedOptions
}

/** These settings among other fields. */
export const overridesIn = (fields: {
  readonly [Name in keyof ClassOverrides]?: ClassOverrides[Name] | undefined
}): ClassOverrides => {
  const { parameters, fencing, service } = fields
  return { ...given({ parameters, fencing, service }), ...settingsIn(fields) }
}

/** Settings that override those of the scenario. */
export interface Overrides extends ClassOverrides {
  readonly clients?: number
  readonly servers?: number
  readonly rounds?: number
}

/** The longest lease for which the default times of a plan are enough. Up to here they stay, so that a scenario keeps its plan. */
const USUAL_LEASE_MS_MAX = 60_000

/** A scenario takes some leases, so a long lease needs a longer run. */
const timesFor = (leaseMs: number): ScenarioPlan =>
  leaseMs > USUAL_LEASE_MS_MAX ? { horizonMs: 4 * leaseMs, progressWithinMs: 2 * leaseMs } : {}

const SUBJECTS = { locks: ['lock', 'locks'], commits: ['protocol', 'commit protocols'] } as const

const notForOperations = ({ about }: Scenario): Skip => {
  const why =
    about === 'commits'
      ? 'it is for commit protocols'
      : 'it aims at the acquire or the work of a lock, which are hidden inside a job'
  const names = scenarios.flatMap(({ name, jobPlans }) => (jobPlans ? name : []))
  return { skip: `${why}; use fuzz, or one of ${names.join(', ')}` }
}

/** The plans of a scenario, or why it does not apply: one for a lock, and for an operation one for each request that it may hit. */
export const plansOfScenario = (
  scenario: Scenario,
  algorithm: AnyAlgorithm,
  seed: number,
  overrides: Overrides = {},
): readonly [Plan, ...Plan[]] | Skip => {
  const { parameters = {}, servers, fencing } = overrides
  const usual = lockSetupWith(algorithm, parameters, servers)
  const {
    kind,
    plans: { scaleScenario, fitScenario },
  } = workloadOf(algorithm, overrides)
  const setup = scaleScenario?.(usual) ?? usual
  const stated = statedFor(algorithm, overrides.service)
  const skip = scenario.ruledOut?.(stated)
  const completed = (plan: ScenarioPlan): Plan => {
    const planned = parsePlan({
      format: PLAN_FORMAT,
      algorithm: referenceOf(algorithm),
      scenario: scenario.name,
      seed,
      ...timesFor(setup.leaseMs),
      ...plan,
      parameters: { ...plan.parameters, ...parameters },
      ...given({ servers }),
      ...(fencing === undefined ? {} : { store: { fencing } }),
    })
    const timed = fitScenario?.(planned, plan) ?? planned
    return parsePlan(withMoreWork(onStatedServers(timed, stated), overrides))
  }
  if (isOperation(algorithm)) {
    if (skip !== undefined) return { skip }
    const plans = scenario.jobPlans?.(algorithm, stated) ?? notForOperations(scenario)
    if ('skip' in plans) return plans
    const [first, ...others] = plans.map(completed)
    return first === undefined ? { skip: 'its job sends no request' } : [first, ...others]
  }
  const [wanted, words] = SUBJECTS[scenario.about ?? 'locks']
  if (kind !== wanted) return { skip: `it is for ${words}` }
  const plan = scenario.plan(setup)
  if ('skip' in plan) return plan
  return skip === undefined ? [completed(plan)] : { skip }
}

/** The plan of a scenario for a lock, or the reason why it does not apply to the lock. It makes no run; operations need `aimScenario`. */
export const planScenario = (...input: Parameters<typeof plansOfScenario>): Plan | Skip => {
  const plans = plansOfScenario(...input)
  return 'skip' in plans ? plans : plans[0]
}
