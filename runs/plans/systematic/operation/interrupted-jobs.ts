/** The scenes after a crash or a broken connection: the next job, a request that is sent again, and two jobs that take over. */

import type { ObservedJob, Operation } from '#algorithms'
import { onlyReads } from '../../../engine/requests/job-requests.ts'
import { pauseAt } from '../../../engine/workloads/operation/job-troubles.ts'
import type {
  PossibleTrouble,
  TroublePlan,
} from '../../../engine/workloads/operation/job-troubles.ts'
import {
  longMsOf,
  overtakeMsOf,
  roundedUp,
  shortMsOf,
  timesOf,
} from '../../../engine/workloads/operation/operation-times.ts'
import { FIRST, SECOND } from '../scene.ts'
import { jobScene, laterStepsOf, withFaults } from './job-scenes.ts'
import type { JobScenes, JobStep } from './job-scenes.ts'
import { shapesOfJob } from './swept-jobs.ts'

/** The scene of a trouble, with rivals that begin so long after it. */
type SceneAfter = (...ms: readonly number[]) => ReturnType<typeof jobScene>

/** Before so many of its writes, a job waits for a request that another one repeats. */
const FIRST_WRITES = 2

/** A request is sent again: after a second job, or in the middle of it and before a third one. */
function* repeats(operation: Operation, after: SceneAfter, againMs: number): JobScenes {
  const writes = laterStepsOf((yield after(1))().at(-1)).filter((one) => !onlyReads(one))
  const forMs = Math.min(roundedUp(againMs + overtakeMsOf(operation)), timesOf(operation).raceMs)
  for (const { nth } of writes.slice(0, FIRST_WRITES))
    yield withFaults(after(1, againMs + 1), pauseAt({ client: SECOND, nth, forMs }))
}

/** The first requests of a job take a lock over, and a rival is at most so many ahead. */
const TAKEOVER_STEPS_MAX = 7
const TAKEOVER_LEAD_MAX = 3

/** One job is paused while it takes over, and goes on when another has got further. */
function* takeovers(operation: Operation, after: SceneAfter, overMs: number): JobScenes {
  const forMs = shortMsOf(operation)
  const steps = laterStepsOf((yield after(overMs))().at(-1)).slice(0, TAKEOVER_STEPS_MAX)
  for (const [index, { nth, atMs }] of steps.entries()) {
    for (const ahead of steps.slice(index, index + TAKEOVER_LEAD_MAX)) {
      const lagMs = Math.max(1, atMs + forMs - ahead.atMs - 1)
      yield withFaults(after(overMs, overMs + lagMs), pauseAt({ client: SECOND, nth, forMs }))
    }
  }
}

const pathOf = (job: ObservedJob): string => shapesOfJob(job).join()

/** The next job comes when the lease is over. If it fails, it comes again when any lease must be over. */
export function* interruptedScenes(
  operation: Operation,
  steps: readonly JobStep[],
  trouble: PossibleTrouble,
  slowCommits: TroublePlan['faults'],
): JobScenes {
  const longsMs = operation.observed.waitsMs.map((ms) => longMsOf(operation, ms))
  const [soonMs, overMs] = [Math.min(...longsMs), Math.max(...longsMs)]
  const recoveredMs = longMsOf(operation, timesOf(operation).recoveryMs)
  const known = new Set(operation.observed.jobs.map(pathOf))
  for (const step of steps) {
    const planned = trouble.at({ ...step, client: FIRST, forMs: 0 })
    const after: SceneAfter = (...ms) =>
      jobScene(
        step.job.n,
        ms.map((one) => step.atMs + one),
        planned,
      )
    const [troubled, next] = (yield after(soonMs))().slice(-2)
    if (next?.n === 2 && !next.hasReturned) yield { ...after(recoveredMs), onlyProgress: true }
    const again = troubled?.requests.find(
      ({ text, atMs }) => text === step.text && atMs > step.atMs,
    )
    if (again !== undefined && !onlyReads(step))
      yield* repeats(operation, after, again.atMs - step.atMs)
    if (trouble.name !== 'crash') continue
    yield after(1)
    // Two jobs find what the dead one has left. If they take a new path, one overtakes the other on it.
    const paths = (yield withFaults(after(overMs, overMs), ...slowCommits))().slice(-2).map(pathOf)
    if (paths.some((path) => !known.has(path))) yield* takeovers(operation, after, overMs)
    for (const path of paths) known.add(path)
  }
}
