/** The systematic runs of an operation: one job meets a trouble at a request, and others overtake it. */

import type { ObservedJob, ObservedRequest, Operation } from '#algorithms'
import { groupsOf } from '../../../engine/plan/lock-setup.ts'
import type { Plan, ScenarioPlan, ScriptTurn } from '../../../engine/plan/plan.ts'
import type { StatedOptions } from '../../../engine/plan/service-options.ts'
import { shapeOfText } from '../../../engine/requests/job-requests.ts'
import { STEADY_NETWORK, trialPlan } from '../../../engine/runner/trial.ts'
import { onStatedServers } from '../../scenarios/stated-servers.ts'
import type { TroublePlan } from '../../../engine/workloads/operation/job-troubles.ts'
import {
  overtakeMsOf,
  shortMsOf,
  withOperationLimits,
} from '../../../engine/workloads/operation/operation-times.ts'
import { SECOND } from '../scene.ts'
import type { JobOfRun } from '../../../engine/requests/job-requests.ts'
import { slowCommits } from '../../../engine/workloads/aimed-faults.ts'

/** Scenes, each of which is answered with a function for its jobs. `onlyProgress`: it lasts longer than the invariant may allow. */
export type JobScenes = Generator<
  ScenarioPlan & { readonly onlyProgress?: true; readonly seed?: number },
  void,
  () => readonly JobOfRun[]
>

/** Requests that a job sends at one instant: a pipeline, or the votes of a quorum. */
export interface JobStep extends Omit<ObservedRequest, 'to'> {
  readonly to: readonly string[]
  readonly job: ObservedJob
}

export const stepsOfJob = (job: ObservedJob): readonly JobStep[] =>
  job.requests.flatMap((request, index, all) => {
    const together = all.filter(({ atMs }) => atMs === request.atMs)
    const alike = together.filter((one) => shapeOfText(one) === shapeOfText(request))
    const isFirst =
      alike[0] === request &&
      all.indexOf(together.find(({ to }) => to === request.to) ?? request) === index
    return isFirst ? { ...request, to: [...new Set(alike.map(({ to }) => to))], job } : []
  })

/** The steps at which a pause adds something. Before its first request a job has not begun, and a repeated request is a poll. */
export const laterStepsOf = (job: ObservedJob | undefined): readonly JobStep[] =>
  (job ? stepsOfJob(job) : []).filter(
    ({ text }, index, all) => index > 0 && text !== all[index - 1]?.text,
  )

export const withFaults = (scene: ScenarioPlan, ...more: TroublePlan['faults']): ScenarioPlan => ({
  ...scene,
  faults: [...(scene.faults ?? []), ...more],
})

/** The first client does the jobs up to this one. Each further client does one job at its time. */
export const jobScene = (
  n: number,
  rivalsMs: readonly number[],
  trouble: TroublePlan = { faults: [] },
): ScenarioPlan & TroublePlan => {
  const rivals = rivalsMs.map((ms): ScriptTurn[] => [ms === 0 ? {} : { atMs: Math.ceil(ms) }])
  return {
    ...trouble,
    clients: 1 + rivals.length,
    workload: { scripts: [Array.from({ length: n }, () => ({})), ...rivals] },
    // So a pipeline arrives as a whole, before the loss of its first reply breaks the connection.
    network: STEADY_NETWORK,
  }
}

/** Jobs may differ by their numbers, so several meet each other. */
export const [BUSY_CLIENTS, BUSY_ROUNDS] = [4, 3]

/** Each client does one job after the other, and begins so much later than the one before. */
export const busyScene = (
  apartMs: number,
  faults: TroublePlan['faults'] = [],
  clients = BUSY_CLIENTS,
): ScenarioPlan => {
  const scripts = Array.from({ length: clients }, (_, index) =>
    Array.from({ length: BUSY_ROUNDS }, (_job, round) =>
      round === 0 ? { atMs: Math.ceil(index * apartMs) } : {},
    ),
  )
  return { ...jobScene(1, [], { faults }), clients, workload: { scripts, thinkMs: 0 } }
}

/** When a rival must begin to be done before a job goes on that is held up at this step. */
export const overtakingAt = (operation: Operation, { atMs, job }: JobStep, forMs: number): number =>
  Math.max(job.beganMs + 1, atMs + forMs - overtakeMsOf(operation) / 2)

/** Slow commits from the second job on; none without a database. */
export const slowCommitsOf = (operation: Operation): TroublePlan['faults'] =>
  groupsOf(operation, undefined).flatMap(({ service, nodes: [node = ''] }) => {
    const at = { node: SECOND, event: 'job-began' } as const
    const forMs = shortMsOf(operation)
    return service === 'sql' ? slowCommits(node, at, forMs) : []
  })

/** The plan of a scene, on the servers that the user has stated. */
export const planJobScene = (
  operation: Operation,
  scene: ScenarioPlan,
  stated: StatedOptions,
): Plan => onStatedServers(trialPlan(operation, withOperationLimits(operation, scene)), stated)
