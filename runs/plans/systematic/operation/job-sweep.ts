/** The sweep of an operation: each trouble at each request, then pauses at each pair of requests of two jobs. */

import type { Operation } from '#algorithms'
import { numeral } from '#checkers'
import { RACE_MS } from '../../../engine/endings/hindrances.ts'
import type { JobEndingName } from '../../../engine/endings/job-endings.ts'
import { onlyReads } from '../../../engine/requests/job-requests.ts'
import { ANSWERED_MS, pauseAt } from '../../../engine/workloads/operation/job-troubles.ts'
import type {
  PossibleTrouble,
  TroublePlan,
} from '../../../engine/workloads/operation/job-troubles.ts'
import {
  briefWaitsOf,
  longMsOf,
  overtakeMsOf,
  shortMsOf,
} from '../../../engine/workloads/operation/operation-times.ts'
import { FIRST, SECOND } from '../scene.ts'
import { lagScenes, stallScenes } from './database-scenes.ts'
import { fastScenes } from './fast-scenes.ts'
import { interruptedScenes } from './interrupted-jobs.ts'
import { jobScene, laterStepsOf, overtakingAt, slowCommitsOf, withFaults } from './job-scenes.ts'
import type { JobScenes, JobStep } from './job-scenes.ts'
import { evenlyOf, shapesOfJob, sweptStepsOf } from './swept-jobs.ts'

/** More jobs than the usual pool has connections. */
const CROWD = 12
/** Pairs grow with the square of the requests. */
const PAIRS_MAX = 300
/** A lock that a server has lost opens mostly the same orders as one that has expired. */
const SERVER_PAIRS_MAX = 50
/** At so many requests, a trouble of several servers also hits each alone. */
const PART_STEPS_MAX = 3
/** For so long a rival may poll, or watch the lock, before the first job goes on. */
const PATIENCE_MS = 15_000

const repeated = (count: number, ms: number): readonly number[] =>
  Array.from({ length: count }, () => ms)

export class JobSweep {
  /** How many jobs run at once while one is held up. Two clients cannot overfill a semaphore. */
  clients: number
  private admitsSeveral = false
  private readonly pairs = { tried: 0, all: 0 }
  private readonly allSteps: number
  private readonly operation: Operation
  private readonly troubles: readonly PossibleTrouble[]
  private readonly steps: readonly JobStep[]
  private readonly slowCommits: TroublePlan['faults']

  constructor(operation: Operation, troubles: readonly PossibleTrouble[], mayHitDisk: boolean) {
    const { steps, all } = sweptStepsOf(operation)
    this.operation = operation
    this.troubles = troubles
    this.steps = steps
    this.clients = operation.clients ?? 4
    this.slowCommits = mayHitDisk ? slowCommitsOf(operation) : []
    this.allSteps = all
  }

  /** The scenes that look for failures of this name, the simplest first. */
  *scenesFor(ending: JobEndingName): JobScenes {
    if (ending === 'race') yield* this.withoutFaults()
    for (const trouble of this.troubles)
      if (trouble.ending === ending) yield* this.scenesOf(trouble)
    if (ending === 'race') yield* fastScenes(this.operation)
  }

  /** What it would have taken too long to try, in words. */
  get leftOut(): readonly string[] {
    const rest = (tried: number, all: number, what: string) =>
      tried < all ? [`${numeral(all - tried)} of ${numeral(all)} ${what}`] : []
    return [
      ...rest(this.steps.length, this.allSteps, 'requests'),
      ...rest(this.pairs.tried, this.pairs.all, 'runs with two jobs paused, each at a request'),
    ]
  }

  private *scenesOf(trouble: PossibleTrouble): JobScenes {
    const { operation } = this
    const { name, ending, followsRequest = false, pausesJob = false } = trouble
    const { waitsMs, leasesMs } = operation.observed
    const leaseMs = leasesMs.at(-1) ?? Math.max(...waitsMs)
    const forMs = ending === 'late' ? longMsOf(operation, leaseMs) : shortMsOf(operation)
    if (name === 'pause')
      for (const ms of waitsMs) yield* this.heldUp(trouble, longMsOf(operation, ms))
    if (trouble.kind === 'stall')
      yield* stallScenes(operation, this.steps, trouble, forMs, this.clients)
    else if (trouble.kind === 'lag') yield* lagScenes(operation, this.steps, trouble, forMs)
    else if (followsRequest) yield* this.heldUp(trouble, forMs)
    else if (trouble.kind === 'pause' || pausesJob) yield* this.inPairs(trouble, forMs)
    else if (ending === 'late')
      yield* this.heldUp(trouble, longMsOf(operation, Math.max(...briefWaitsOf(operation))))
    else yield* interruptedScenes(operation, this.steps, trouble, this.slowCommits)
    if (trouble.kind !== 'lag') yield* this.inParts(trouble, forMs)
  }

  /** One server has the trouble, and the others go on as usual. */
  private *inParts(trouble: PossibleTrouble, forMs: number): JobScenes {
    const later = this.steps.filter(({ nth, job }) => nth !== job.requests[0]?.nth)
    for (const step of evenlyOf(later, PART_STEPS_MAX, (one) => !onlyReads(one))) {
      const rivalsMs = [this.rivalAt(step, trouble, forMs)]
      for (const only of trouble.parts)
        yield jobScene(step.job.n, rivalsMs, trouble.at({ ...step, client: FIRST, forMs, only }))
    }
  }

  private sceneAt(
    step: JobStep,
    trouble: PossibleTrouble,
    forMs: number,
    rivalsMs: readonly number[],
  ) {
    return jobScene(step.job.n, rivalsMs, trouble.at({ ...step, client: FIRST, forMs }))
  }

  /** A server that fails must be back before the rival asks it. */
  private rivalAt(step: JobStep, { pausesJob = false }: PossibleTrouble, forMs: number): number {
    return Math.max(
      overtakingAt(this.operation, step, forMs),
      pausesJob ? step.atMs + ANSWERED_MS + 2 : 0,
    )
  }

  private *withoutFaults(): JobScenes {
    const { observed, sharesProcess = false } = this.operation
    for (const count of new Set([2, 3, observed.jobs.length])) yield jobScene(count, [])
    for (const { n, beganMs } of new Set(this.steps.map(({ job }) => job))) {
      for (const count of [1, 2, 3]) {
        const rivalsMs = repeated(count, beganMs)
        yield jobScene(n, rivalsMs)
        if (this.slowCommits.length > 0) yield jobScene(n, rivalsMs, { faults: this.slowCommits })
      }
    }
    // Work may outlast its lease, so a rival comes just before it ends.
    for (const [index, { job, atMs }] of this.steps.entries())
      if (atMs - Math.max(job.beganMs, this.steps[index - 1]?.atMs ?? 0) > 2 * RACE_MS)
        yield jobScene(job.n, [atMs - RACE_MS])
    const most = Math.max(CROWD, this.clients)
    const crowd = (yield jobScene(1, repeated(most - 1, 0)))()
    const usual = Math.min(...observed.jobs.slice(0, 2).map((job) => shapesOfJob(job).length))
    const admitted = crowd.filter(
      (job) =>
        (job.endedMs ?? Infinity) - job.beganMs <= 1.25 * observed.jobMs &&
        shapesOfJob(job).length >= usual,
    )
    this.admitsSeveral = admitted.length > 1
    if (admitted.length < most) this.clients = Math.max(this.clients, admitted.length + 1)
    for (const clientsPerProcess of sharesProcess ? [2, most] : []) {
      const scene = jobScene(1, repeated(clientsPerProcess - 1, 0))
      yield { ...scene, workload: { ...scene.workload, clientsPerProcess } }
    }
  }

  /** A rival overtakes the job; then it does so only up to each request that it got to; then many do. */
  private *inPairs(trouble: PossibleTrouble, forMs: number): JobScenes {
    const { operation, steps } = this
    const startOf = (step: JobStep): number => this.rivalAt(step, trouble, forMs)
    const pairs: (readonly [JobStep, JobStep])[] = []
    for (const step of steps) {
      const rival = (yield this.sceneAt(step, trouble, forMs, [startOf(step)]))().at(-1)
      // Only the requests that the rival got to, so that no run tries a pair that cannot occur.
      const reached = laterStepsOf(rival).filter(({ atMs }) => atMs < step.atMs + forMs)
      if (step.nth !== step.job.requests[0]?.nth)
        pairs.push(...reached.map((one) => [step, one] as const))
    }
    const isOfServer = trouble.pausesJob === true
    const tried = evenlyOf(
      pairs,
      isOfServer ? SERVER_PAIRS_MAX : PAIRS_MAX,
      (pair) => !pair.some(onlyReads),
    )
    this.pairs.tried += tried.length
    this.pairs.all += pairs.length
    for (const [step, { nth }] of tried) {
      const scene = this.sceneAt(step, trouble, forMs, [startOf(step)])
      const second = pauseAt({
        client: SECOND,
        nth,
        forMs: Math.min(forMs, overtakeMsOf(operation)),
      })
      yield withFaults(scene, second)
    }
    for (const step of isOfServer && !this.admitsSeveral ? [] : steps)
      yield this.sceneAt(step, trouble, forMs, repeated(this.clients - 1, startOf(step)))
  }

  /** The rival comes early enough to ask several times. */
  private *heldUp(trouble: PossibleTrouble, forMs: number): JobScenes {
    for (const step of this.steps) {
      const earlyMs = step.atMs + forMs - Math.min(PATIENCE_MS, forMs / 4)
      yield this.sceneAt(step, trouble, forMs, [
        Math.min(earlyMs, this.rivalAt(step, trouble, forMs)),
      ])
    }
  }
}
