/** The scenes in which PostgreSQL itself is late: a statement stalls, or a replica lags. */

import type { Operation } from '#algorithms'
import { onlyReads, shapeOfText } from '../../../engine/requests/job-requests.ts'
import { stallsIn } from '../../../engine/workloads/aimed-faults.ts'
import type { StallAt } from '../../../engine/workloads/aimed-faults.ts'
import type { PossibleTrouble } from '../../../engine/workloads/operation/job-troubles.ts'
import {
  briefWaitsOf,
  longMsOf,
  roundedUp,
  timesOf,
} from '../../../engine/workloads/operation/operation-times.ts'
import { FIRST } from '../scene.ts'
import {
  BUSY_CLIENTS,
  BUSY_ROUNDS,
  busyScene,
  jobScene,
  overtakingAt,
  stepsOfJob,
} from './job-scenes.ts'
import type { JobScenes, JobStep } from './job-scenes.ts'

const firstOfEachShape = (steps: readonly JobStep[]): readonly JobStep[] =>
  steps.filter(
    (step) =>
      steps.find((one) => one.job === step.job && shapeOfText(one) === shapeOfText(step)) === step,
  )

const pointsOf = ({ job, atMs }: JobStep) =>
  stallsIn(job.requests.filter((one) => one.atMs === atMs))

/** A statement that may lock one thing and read another. */
const READS_BESIDE = /.\bselect\b|\bjoin\b|_advisory.* from |^(?:update .* from|delete .* using) /i
/** So many of the first jobs are overtaken, each by so many later ones, at so many statements. */
const [OVERTAKEN_JOBS, LATER_JOBS, STATEMENTS_MAX] = [4, 10, 3]

/** Which jobs use the same rows may depend on their numbers, so many pass while one stalls. */
function* overtakenByMany(operation: Operation, trouble: PossibleTrouble): JobScenes {
  const { raceMs, jobMs } = timesOf(operation)
  const forMs = Math.min(raceMs, roundedUp(2 * LATER_JOBS * jobMs))
  for (const job of operation.observed.jobs.slice(0, OVERTAKEN_JOBS)) {
    const steps = firstOfEachShape(stepsOfJob(job)).filter(
      ({ stallPoints, text }) => stallPoints && READS_BESIDE.test(text),
    )
    for (const step of steps.slice(0, STATEMENTS_MAX)) {
      const rivalsMs = Array.from(
        { length: LATER_JOBS },
        (_, index) => step.atMs + 1 + index * jobMs,
      )
      yield jobScene(job.n, rivalsMs, trouble.at({ ...step, client: FIRST, forMs }))
    }
  }
}

/** All statements stall, also those that only contention leads to. */
function* underLoad(operation: Operation, node: string): JobScenes {
  const { raceMs, jobMs } = timesOf(operation)
  const byMs = Math.min(jobMs, Math.floor(raceMs / 2))
  const all = {
    kind: 'stall',
    node,
    at: { node: FIRST, event: 'job-began' },
    forMs: raceMs - byMs,
  } as const
  for (const after of ['lock', 'snapshot'] as const)
    yield busyScene(0, [{ ...all, after, byMs: 1 }])
  yield busyScene(jobMs / BUSY_CLIENTS, [{ ...all, after: 'lock', byMs }])
  yield busyScene(jobMs / BUSY_CLIENTS, [{ ...all, from: FIRST, after: 'snapshot', byMs }])
}

/** A rival overtakes each kind of statement at each of its points; then several do. */
export function* stallScenes(
  operation: Operation,
  steps: readonly JobStep[],
  trouble: PossibleTrouble,
  forMs: number,
  clients: number,
): JobScenes {
  const sceneAt = (step: JobStep, point: StallAt, rivals: number) =>
    jobScene(
      step.job.n,
      Array<number>(rivals).fill(overtakingAt(operation, step, forMs)),
      trouble.at({ ...step, client: FIRST, forMs, point }),
    )
  const kinds = firstOfEachShape(steps).filter((step) => pointsOf(step).length > 0)
  for (const step of kinds) for (const point of pointsOf(step)) yield sceneAt(step, point, 1)
  for (const step of kinds) {
    const locksSeveral = pointsOf(step).some(({ nth }) => nth !== undefined)
    if (READS_BESIDE.test(step.text)) yield sceneAt(step, { after: 'snapshot' }, clients - 1)
    if (locksSeveral) yield sceneAt(step, { after: 'lock' }, clients - 1)
  }
  yield* overtakenByMany(operation, trouble)
  const node = steps.find(({ stallPoints }) => stallPoints)?.to[0]
  if (node !== undefined) yield* underLoad(operation, node)
}

const sends = ({ observed }: Operation, pattern: RegExp): boolean =>
  observed.jobs.some(({ requests }) => requests.some(({ text }) => pattern.test(text)))

/** Each form of a lag at a request: of all replicas, and of each alone. Only code that asks can tell whether they still receive. */
const lagsAt = (operation: Operation, trouble: PossibleTrouble, step: JobStep, forMs: number) => {
  const request = { ...step, client: FIRST, forMs }
  const all = trouble.at(request)
  return [
    all,
    ...trouble.parts.map((only) => trouble.at({ ...request, only })),
    ...(sends(operation, /receive_lsn/i)
      ? [{ faults: all.faults.map((one) => ({ ...one, receives: true })) }]
      : []),
  ]
}

/** Replicas lack what one job writes: for that job, for the next ones, and for rivals. Then they lack only its later writes. */
export function* lagScenes(
  operation: Operation,
  steps: readonly JobStep[],
  trouble: PossibleTrouble,
  forMs: number,
): JobScenes {
  const firsts = steps.filter((step, index) => step.job !== steps[index - 1]?.job)
  if (trouble.ending === 'late' && sends(operation, /pg_last_wal_/i)) {
    // A job that waits for a replica polls all the time, so one of them meets a lag that outlasts its timeout.
    const lagMs = longMsOf(operation, Math.max(...briefWaitsOf(operation)))
    for (const step of firsts)
      yield jobScene(step.job.n, [], trouble.at({ ...step, client: FIRST, forMs: lagMs }))
    return
  }
  for (const lagMs of new Set([forMs, Math.max(forMs, timesOf(operation).raceMs)])) {
    for (const step of firsts) {
      const { n, beganMs } = step.job
      for (const lagging of lagsAt(operation, trouble, step, lagMs)) {
        yield jobScene(n, [overtakingAt(operation, step, lagMs)], lagging)
        yield jobScene(n, [beganMs, beganMs], lagging)
        yield jobScene(n + BUSY_ROUNDS, [], lagging)
      }
    }
  }
  const writes = firstOfEachShape(steps).filter((step) => !onlyReads(step))
  for (const step of writes.filter(({ job }, index) => job === writes[index - 1]?.job))
    for (const lagging of trouble.ending === 'race' ? lagsAt(operation, trouble, step, forMs) : [])
      yield jobScene(step.job.n, [], lagging)
}
