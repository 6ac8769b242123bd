/** The sweep of an operation: each trouble at each request, then pauses at each pair of requests of two jobs. */

import type { ObservedJob, Operation } from '#algorithms'
import { numeral } from '#checkers'
import type { JobEndingName } from '../../endings/job-endings.ts'
import type { ScenarioPlan } from '../../plan/plan.ts'
import { onlyReads } from '../../requests/job-requests.ts'
import type { JobOfRun } from '../../requests/job-requests.ts'
import { ANSWERED_MS, pauseAt } from '../../workloads/operation/job-troubles.ts'
import type { PossibleTrouble, TroublePlan } from '../../workloads/operation/job-troubles.ts'
import {
  briefWaitsOf,
  longMsOf,
  overtakeMsOf,
  shortMsOf,
  timesOf,
} from '../../workloads/operation/operation-times.ts'
import { FIRST, SECOND } from '../scene.ts'
import { jobScene, overtakingAt, slowCommitsOf, stepsOfJob } from './job-scenes.ts'
import type { JobStep } from './job-scenes.ts'
import { evenlyOf, shapesOfJob, sweptStepsOf } from './swept-jobs.ts'
import { RACE_MS } from '../../endings/hindrances.ts'

/** Scenes, each of which is answered with its jobs. `onlyProgress`: it lasts longer than the invariant may allow. */
export type JobScenes = Generator<
  ScenarioPlan & { readonly onlyProgress?: true },
  void,
  readonly JobOfRun[]
>

/** More jobs than the usual pool has connections. */
const CROWD = 12
/** Pairs grow with the square of the requests. */
const PAIRS_MAX = 300
/** A lock that a server has lost opens mostly the same orders as one that has expired. */
const SERVER_PAIRS_MAX = 50
/** For so long a rival may poll, or watch the lock, before the first job goes on. */
const PATIENCE_MS = 15_000

/** The first requests of a job take a lock over, and a rival is at most so many ahead. */
const TAKEOVER_STEPS_MAX = 8
const TAKEOVER_LEAD_MAX = 3

const pathOf = (job: ObservedJob): string => shapesOfJob(job).join()

const repeated = (count: number, ms: number): readonly number[] =>
  Array.from({ length: count }, () => ms)

export class JobSweep {
  /** How many jobs run beside one that is held up. Two clients cannot overfill a semaphore. */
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
    for (const trouble of this.troubles.filter((one) => one.ending === ending)) {
      if (trouble.followsRequest === true)
        yield* this.heldUp(
          trouble,
          ending === 'late' ? this.longMs(this.hasLease ? 0 : -1) : shortMsOf(this.operation),
        )
      else if (trouble.name === 'pause') yield* this.longPauses(trouble)
      else if (trouble.name === 'race') yield* this.inPairs(trouble, shortMsOf(this.operation))
      else if (ending === 'late')
        yield* this.heldUp(trouble, this.longMs(briefWaitsOf(this.operation).length - 1))
      else if (trouble.pausesJob === true) yield* this.inPairs(trouble, shortMsOf(this.operation))
      else yield* this.interrupted(trouble)
    }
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

  private get hasLease(): boolean {
    return this.operation.observed.leasesMs.length > 0
  }

  private longMs(index: number): number {
    const { waitsMs } = this.operation.observed
    return longMsOf(this.operation, (waitsMs.at(index) ?? waitsMs.at(-1)) as number)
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
    const crowd = yield jobScene(1, repeated(most - 1, 0))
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
      const rival = (yield this.sceneAt(step, trouble, forMs, [startOf(step)])).at(-1)
      const reached = (rival ? stepsOfJob(rival) : []).filter(
        ({ atMs }) => atMs < step.atMs + forMs,
      )
      // Before its first request a job has not begun, and a repeated request is a poll.
      const news = reached.filter(
        ({ text }, index) => index > 0 && text !== reached[index - 1]?.text,
      )
      if (step.nth !== step.job.requests[0]?.nth)
        pairs.push(...news.map((one) => [step, one] as const))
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
      yield { ...scene, faults: [...scene.faults, second] }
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

  private *longPauses(trouble: PossibleTrouble): JobScenes {
    for (const index of this.operation.observed.waitsMs.keys())
      yield* this.heldUp(trouble, this.longMs(index))
    yield* this.inPairs(trouble, this.longMs(this.hasLease ? 0 : -1))
  }

  /** The next job comes when the lease is over. If it fails, it comes again when any lease must be over. */
  private *interrupted(trouble: PossibleTrouble): JobScenes {
    const { operation } = this
    const lateMs = longMsOf(operation, timesOf(operation).recoveryMs)
    const known = new Set(operation.observed.jobs.map(pathOf))
    for (const step of this.steps) {
      const after = (...ms: readonly number[]) =>
        this.sceneAt(
          step,
          trouble,
          0,
          ms.map((one) => step.atMs + one),
        )
      const next = (yield after(this.longMs(0))).at(-1)
      if (next?.n === 2 && !next.hasReturned) yield { ...after(lateMs), onlyProgress: true }
      if (trouble.name !== 'crash') continue
      yield after(1)
      // Two jobs find what the dead one has left, and both take it over.
      const heirs = after(this.longMs(-1), this.longMs(-1))
      const jobs = yield { ...heirs, faults: [...heirs.faults, ...this.slowCommits] }
      const paths = jobs.slice(-2).map(pathOf)
      if (paths.every((path) => known.has(path))) continue
      // They have taken a path that no earlier run has, so one overtakes the other on it.
      for (const path of paths) known.add(path)
      yield* this.takeovers(after)
    }
  }

  /** The first heir is paused at one of its requests, and goes on while the second has made some of its own. */
  private *takeovers(after: (...ms: readonly number[]) => ReturnType<typeof jobScene>): JobScenes {
    const [overMs, forMs] = [this.longMs(-1), shortMsOf(this.operation)]
    const heir = (yield after(overMs)).at(-1)
    const steps = (heir ? stepsOfJob(heir) : []).slice(1, TAKEOVER_STEPS_MAX)
    for (const [index, { nth, atMs }] of steps.entries()) {
      for (const ahead of steps.slice(index, index + TAKEOVER_LEAD_MAX)) {
        const scene = after(overMs, overMs + Math.max(1, atMs + forMs - ahead.atMs - 1))
        yield { ...scene, faults: [...scene.faults, pauseAt({ client: SECOND, nth, forMs })] }
      }
    }
  }
}
