/** All plans that are one step weaker than a plan: one fault less, one client less, a shorter pause, a rounder time. */

import type { AnyAlgorithm } from '#algorithms'
import { isOperation } from '#algorithms'
import type { Plan } from '../../engine/plan/plan.ts'
import { settingsIn } from '../../engine/plan/workload-settings.ts'
import type { Runner } from '../../engine/runner/runner.ts'
import { workloadOf } from '../../engine/workloads/index.ts'
import { leavesNobody } from './unrecoverable.ts'
import { calmerKinds, fewerFields, smallerAmounts, smallerGroups } from './simpler-faults.ts'
import { evenerWork } from './even-work.ts'
import { hastensRival, plainerScripts, shorterWithRivals } from './job-reductions.ts'
import { lowerNames, noLabels, rounderSeed, underOtherSeeds, underUsualLatency } from './labels.ts'
import { fewerClients, fewerFaults, fewerJobs, fewerRounds, fewerServers } from './members.ts'
import { simplerMoments } from './simpler-moments.ts'
import { simplerThan } from './order.ts'
import type { Reduction } from './reduction.ts'
import {
  calmerNetwork,
  exacterClocks,
  fewerSettings,
  plainerWork,
  usualBudget,
  usualForLonger,
} from './surroundings.ts'

/** The code of an operation decides how long its work and its runs take, so the usual times mean nothing for it. */
const withUsualTimes =
  (part: Reduction): Reduction =>
  (plan, runner) =>
    isOperation(runner.algorithm) ? [] : part(plan, runner)

/** The parts of a plan that may add a second cause to its failure. */
const roughParts: readonly Reduction[] = [
  fewerFaults,
  fewerClients,
  fewerRounds,
  fewerJobs,
  plainerScripts,
  evenerWork,
  fewerServers,
  noLabels,
  exacterClocks,
  fewerSettings,
]

/** Fewer faults and clients, if another timing makes up for them. */
const byChance: readonly Reduction[] = [
  underOtherSeeds(fewerFaults),
  underOtherSeeds(fewerClients),
  underUsualLatency(fewerFaults),
]

/** All parts of a plan that can be weakened, the largest steps first. */
const parts: readonly Reduction[] = [
  ...roughParts,
  shorterWithRivals,
  calmerNetwork,
  (plan, runner) =>
    [...plainerWork(plan, runner)].filter((one) => !hastensRival(one, plan, runner.algorithm)),
  // The length of a pause tells the owner of an operation which lease has expired.
  withUsualTimes(usualForLonger),
  calmerKinds,
  fewerFields,
  smallerGroups,
  lowerNames,
  simplerMoments,
  smallerAmounts,
  withUsualTimes(usualBudget),
  ...byChance,
  underOtherSeeds(fewerRounds),
  underOtherSeeds(fewerServers),
  underOtherSeeds(lowerNames),
  rounderSeed,
]

/** Without the settings of its plan, a lock would run with its own, which may be others. */
const keepsSettings = (weaker: Plan, { workload }: Plan, algorithm: AnyAlgorithm): boolean =>
  settingsIn(weaker.workload) !== undefined ||
  !(settingsIn(workload) && workloadOf(algorithm).settings)

/** These reductions, without plans that are not simpler than the original. So repeated weakening ends. */
const onlySimpler = (reductions: readonly Reduction[]): readonly Reduction[] =>
  reductions.map(
    (part) =>
      function* (plan, runner) {
        const { algorithm } = runner
        const isSimpler = simplerThan(plan, algorithm)
        for (const weaker of part(plan, runner)) {
          if (
            isSimpler(weaker) &&
            !leavesNobody(weaker, plan) &&
            keepsSettings(weaker, plan, algorithm)
          )
            yield weaker
        }
      },
  )

export const weakeningsByPart = onlySimpler(parts)

/** The first of them, which remove faults, clients, rounds, servers and settings. */
export const roughWeakenings = onlySimpler(roughParts)

/** Those that remove a fault, a client or a job, and change no times. */
export const removals = onlySimpler([fewerFaults, fewerClients, fewerJobs, ...byChance])

/** The weaker plans of all parts, one part after the other. */
export function* weakenings(plan: Plan, runner: Runner): Generator<Plan, void, void> {
  for (const part of weakeningsByPart) yield* part(plan, runner)
}
