/** The scenes in which PostgreSQL itself is late: a statement stalls, or a replica lags. */

import type { Operation } from '#algorithms'
import type { AnyFaultPlan } from '#sim'
import { shapeOfText } from '../../../engine/requests/job-requests.ts'
import { stallsIn } from '../../../engine/workloads/aimed-faults.ts'
import type { PossibleTrouble } from '../../../engine/workloads/operation/job-troubles.ts'
import { timesOf } from '../../../engine/workloads/operation/operation-times.ts'
import { FIRST } from '../scene.ts'
import { jobScene, overtakingAt } from './job-scenes.ts'
import type { JobScenes, JobStep } from './job-scenes.ts'

/** Jobs may differ by their numbers, so several meet each other. */
const [BUSY_CLIENTS, BUSY_ROUNDS] = [4, 3]

/** Each client does one job after the other, and begins so much later than the one before. */
const busyScene = (apartMs: number, faults: AnyFaultPlan[]) => {
  const scripts = Array.from({ length: BUSY_CLIENTS }, (_, index) =>
    Array.from({ length: BUSY_ROUNDS }, (_job, round) =>
      round === 0 ? { atMs: Math.ceil(index * apartMs) } : {},
    ),
  )
  return { ...jobScene(1, [], { faults }), clients: BUSY_CLIENTS, workload: { scripts } }
}

/** Rivals overtake each kind of statement at each of its points. Then all statements stall, also those that only contention leads to. */
export function* stallScenes(
  operation: Operation,
  steps: readonly JobStep[],
  trouble: PossibleTrouble,
  forMs: number,
  clients: number,
): JobScenes {
  const kinds = steps.filter(
    (step) =>
      steps.find((one) => one.job === step.job && shapeOfText(one) === shapeOfText(step)) === step,
  )
  for (const rivals of new Set([1, clients - 1])) {
    for (const step of kinds) {
      const points = stallsIn(step.job.requests.filter(({ atMs }) => atMs === step.atMs))
      const rivalsMs = Array<number>(rivals).fill(overtakingAt(operation, step, forMs))
      // The first rival may use other rows, but more rivals cost more.
      for (const point of points.filter(
        ({ after, nth }) => rivals === 1 || (!nth && (after === 'snapshot' || points.length > 2)),
      ))
        yield jobScene(step.job.n, rivalsMs, trouble.at({ ...step, client: FIRST, forMs, point }))
    }
  }
  const node = steps.find(({ stallPoints }) => stallPoints)?.to[0]
  if (node === undefined) return
  const { raceMs, jobMs } = timesOf(operation)
  const byMs = Math.min(jobMs, Math.floor(raceMs / 2))
  const all = {
    kind: 'stall',
    node,
    at: { node: FIRST, event: 'job-began' },
    forMs: raceMs - byMs,
  } as const
  yield busyScene(0, [{ ...all, after: 'lock', byMs: 1 }])
  yield busyScene(jobMs / BUSY_CLIENTS, [{ ...all, from: FIRST, after: 'snapshot', byMs }])
}

/** The replicas lack what one job writes: for that job, for the next ones, and for rivals. */
export function* lagScenes(
  operation: Operation,
  steps: readonly JobStep[],
  trouble: PossibleTrouble,
  forMs: number,
): JobScenes {
  const firsts = steps.filter((step, index) => step.job !== steps[index - 1]?.job)
  for (const lagMs of new Set([forMs, Math.max(forMs, timesOf(operation).raceMs)])) {
    for (const step of firsts) {
      const { n, beganMs } = step.job
      const lagging = trouble.at({ ...step, client: FIRST, forMs: lagMs })
      yield jobScene(n, [overtakingAt(operation, step, lagMs)], lagging)
      yield jobScene(n, [beganMs, beganMs], lagging)
      yield jobScene(n + BUSY_ROUNDS, [], lagging)
    }
  }
}
