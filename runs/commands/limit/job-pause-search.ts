/** The search for the shortest pause that makes an invariant fail: runs the pauses of the sweep, and shortens those that do harm. */

import type { Operation } from '#algorithms'
import type { TraceEvent } from '#sim'
import { RACE_MS } from '../../engine/endings/hindrances.ts'
import { planJobScene } from '../../plans/systematic/operation/job-scenes.ts'
import { JobSweep } from '../../plans/systematic/operation/job-sweep.ts'
import { watchWeakness } from '../../explain/examine/weak-invariant.ts'
import type { Plan, ScenarioPlan } from '../../engine/plan/plan.ts'
import { statedFor } from '../../engine/plan/service-options.ts'
import { jobsIn } from '../../engine/requests/job-requests.ts'
import type { JobOfRun } from '../../engine/requests/job-requests.ts'
import { beginRun } from '../../engine/run/heartbeat.ts'
import type { Runner } from '../../engine/runner/runner.ts'
import { checkersFor } from '../../engine/workloads/index.ts'
import { troublesOf } from '../../engine/workloads/operation/job-troubles.ts'
import { challengersOf, jobPauseIn, resized, sceneOf, shortened } from './job-pause.ts'
import type { JobPause } from './job-pause.ts'
import type { PauseOptions } from './pause-setup.ts'
import { runOfSearch } from './search-plan.ts'

/** A run in which the invariant failed. */
export interface FailedScene {
  /** The length of its pause; 0 if it has none. */
  readonly ms: number
  readonly plan: Plan
  readonly events: readonly TraceEvent[]
}

interface PlayedScene {
  readonly jobs: readonly JobOfRun[]
  readonly fails: boolean
}

export class JobPauseSearch {
  readonly sweep: JobSweep
  /** `heldMs` is the longest pause under which the invariant held. */
  readonly counts = { runs: 0, unjudged: 0, jobs: 0, returned: 0, heldMs: 0 }
  /** The moments at which the first client was paused. */
  readonly moments = new Set<string>()
  shortest: FailedScene | undefined
  weakness: string | undefined
  private best: JobPause | undefined
  private readonly played = new Map<string, PlayedScene>()
  private readonly runner: Runner
  private readonly operation: Operation
  private readonly options: PauseOptions
  private readonly planOf: (scene: ScenarioPlan) => Plan
  private readonly weaknessIn: ReturnType<typeof watchWeakness>

  constructor(runner: Runner, options: PauseOptions) {
    const operation = runner.algorithm as Operation
    const stated = statedFor(operation, options.service)
    this.runner = runner
    this.operation = operation
    this.options = options
    this.planOf = (scene) => planJobScene(operation, scene, stated)
    this.sweep = new JobSweep(operation, troublesOf(operation, { kinds: ['pause'], stated }), false)
    this.weaknessIn = watchWeakness(runner, this.planOf)
  }

  /** Whether the pause is so short that any process or network has such delays. No shorter one is looked for then. */
  get isRace(): boolean {
    return (this.shortest?.ms ?? Infinity) <= RACE_MS
  }

  run(): void {
    for (const name of ['race', 'late'] as const) {
      const scenes = this.sweep.scenesFor(name)
      let next = scenes.next()
      while (next.done !== true && !this.isRace) {
        const pause = jobPauseIn(this.operation, next.value)
        const jobs = pause ? this.explore(pause, name === 'late') : this.play(next.value, 0).jobs
        next = scenes.next(() => jobs)
      }
    }
  }

  /** Runs a scene as it is, and with the times that may give a shorter pause. Returns its jobs. */
  private explore(pause: JobPause, isLong: boolean): readonly JobOfRun[] {
    const { best, options } = this
    const fails = (one: JobPause): boolean => this.playPause(one).fails
    const { longestMs = pause.ms } = isLong ? options : {}
    const { jobs } = this.playPause(pause)
    this.moments.add(JSON.stringify(pause.scene.faults?.[0]?.at))
    const tries = [
      ...[pause, resized(pause, longestMs)].filter(({ ms }) => ms < (best?.ms ?? Infinity)),
      ...(best !== undefined && fails(pause) ? challengersOf(pause, best) : []),
    ]
    const harmful = tries.find(fails)
    const found = harmful && shortened(harmful, fails)
    if (found !== undefined && found.ms < (best?.ms ?? Infinity)) this.best = found
    return jobs
  }

  private playPause(pause: JobPause): PlayedScene {
    return this.play(sceneOf(pause, this.options.kind ?? 'pause'), pause.ms)
  }

  private play(scene: ScenarioPlan, ms: number): PlayedScene {
    const key = JSON.stringify(scene)
    const played = this.played.get(key) ?? this.runPlan(this.planOf(scene), ms)
    this.played.set(key, played)
    return played
  }

  private runPlan(plan: Plan, ms: number): PlayedScene {
    const { operation, counts } = this
    const events: TraceEvent[] = []
    const keep = (one: TraceEvent) => events.push(one)
    const isWatched = plan.clients === 2 && (this.shortest ?? this.weakness) === undefined
    beginRun(counts.runs++)
    const { verdicts, landed } = runOfSearch(this.runner, plan, {
      checkers: checkersFor(operation, 'invariant'),
      lines: 'none',
      ...(isWatched ? { record: keep } : { fact: keep }),
    })
    const [verdict, jobs] = [verdicts[0]?.verdict, jobsIn(events)]
    counts.jobs += jobs.length
    counts.returned += jobs.filter(({ hasReturned }) => hasReturned).length
    if (verdict === 'inconclusive') counts.unjudged++
    if (verdict === 'held' && landed.includes(0)) counts.heldMs = Math.max(counts.heldMs, ms)
    if (verdict === 'held' && isWatched) this.weakness = this.weaknessIn(events)
    if (verdict === 'violated' && ms < (this.shortest?.ms ?? Infinity))
      this.shortest = { ms, plan, events }
    return { jobs, fails: verdict === 'violated' }
  }
}
