/** The examination of an operation: its sweep from the mildest fault on, and then the paths that only a fault leads to. */

import type { Operation } from '#algorithms'
import { unendedText } from '#checkers'
import type { FactEvent } from '#sim'
import { acceptedBy } from '../../engine/run/accepted-limits.ts'
import { isDefect } from '../../engine/endings/endings.ts'
import { JOB_ENDINGS, jobEnding } from '../../engine/endings/job-endings.ts'
import type { JobEndingName } from '../../engine/endings/job-endings.ts'
import { endingText } from '../../engine/endings/limit-ways.ts'
import { given } from '../../engine/plan/defaults.ts'
import { INVARIANT_NODE } from '../../engine/plan/lock-setup.ts'
import type { Plan, ScenarioPlan } from '../../engine/plan/plan.ts'
import { statedFor } from '../../engine/plan/service-options.ts'
import { JobErrors } from '../../engine/requests/job-errors.ts'
import { jobsIn } from '../../engine/requests/job-requests.ts'
import type { JobOfRun } from '../../engine/requests/job-requests.ts'
import type { Runner } from '../../engine/runner/runner.ts'
import { troublesOf } from '../../engine/workloads/operation/job-troubles.ts'
import type { PossibleTrouble } from '../../engine/workloads/operation/job-troubles.ts'
import { errorPathMoves, usualKindsOfJobs } from '../../plans/systematic/operation/error-paths.ts'
import type { Examined, ExamineOptions } from './examined.ts'
import { planJobScene } from '../../plans/systematic/operation/job-scenes.ts'
import { JobSweep } from '../../plans/systematic/operation/job-sweep.ts'
import type { JobScenes } from '../../plans/systematic/operation/job-scenes.ts'
import type { FixedRun } from '../../plans/systematic/search/fixed-run.ts'
import { DEEPER_RUNS, Examiner } from './examiner.ts'
import { hasActedIn, READS_NOTHING, watchWeakness } from './weak-invariant.ts'

const DEPTH_MAX = 3

/** Gives the runs of an operation to the examiner, and counts their jobs. */
class OperationSearch {
  readonly counts = { jobs: 0, returned: 0, unjudged: 0, longestPauseMs: 0 }
  readonly examiner: Examiner
  readonly troubles: readonly PossibleTrouble[]
  readonly errors: JobErrors
  weakness: string | undefined
  awaitsRecovery: true | undefined
  unended: string | undefined
  /** The servers that the invariant has asked. It may do so only after some faults. */
  readonly readServers = new Set<string>()
  /** The names of the scenes in which the invariant did not end. Such a run is slow, so one is enough. */
  private readonly unendedIn = new Set<JobEndingName>()
  private readonly runner: Runner
  private readonly operation: Operation
  private readonly options: ExamineOptions
  private readonly planOf: (scene: ScenarioPlan) => Plan
  private weaknessIn: ReturnType<typeof watchWeakness> | undefined

  constructor(runner: Runner, options: ExamineOptions) {
    const operation = runner.algorithm as Operation
    const stated = statedFor(operation, options.service)
    this.runner = runner
    this.operation = operation
    this.options = options
    this.examiner = new Examiner(runner, options)
    this.errors = new JobErrors(operation.observed.jobs)
    this.troubles = troublesOf(operation, { kinds: options.faults, stated })
    this.planOf = (scene) => planJobScene(operation, scene, stated)
    for (const kind of usualKindsOfJobs(operation)) this.examiner.kinds.set(kind, true)
  }

  /** Runs the scenes of the first level that look for this name. */
  sweep(name: JobEndingName, scenes: JobScenes): void {
    const mayWarn = !acceptedBy(this.operation, this.options.accept).includes(name)
    let jobs = (): readonly JobOfRun[] => []
    while (!this.isSettled(name)) {
      const { done, value } = scenes.next(jobs)
      if (done === true) return
      const { onlyProgress, ...scene } = value
      const depth = new Set(scene.faults?.map(({ at }) => typeof at === 'object' && at.node)).size
      const play = (isLeaf: boolean) =>
        this.play(
          name,
          scene,
          { depth, only: onlyProgress && 'liveness', isLeaf },
          mayWarn && !onlyProgress,
        )
      // The errors of the jobs are counted in the runs without faults.
      const played = play(name !== 'race')
      // A run that was left out is made after all if the sweep plans further runs from it.
      jobs = () => played ?? play(false) ?? []
    }
  }

  /** Whether scenes that look for this name can add nothing. */
  private isSettled(name: JobEndingName): boolean {
    const { guarantee, isCompared = false } = this.options
    const { failures, isOver } = this.examiner
    const hasFound = (wanted: string): boolean =>
      failures.some(
        (one) => one.guarantee === wanted && (one.ending === name || one.ending === 'race'),
      )
    const wantsBoth = isCompared && guarantee === undefined && isDefect(name)
    if (this.unendedIn.has(name) || this.unendedIn.has('race')) return true
    return isOver || (hasFound(guarantee ?? 'invariant') && (!wantsBoth || hasFound('progress')))
  }

  private play(
    name: JobEndingName,
    scene: ScenarioPlan,
    fixed: Omit<FixedRun, 'plan'>,
    mayWarn = false,
  ): readonly JobOfRun[] | undefined {
    const { runner, counts, planOf } = this
    const plan = planOf(scene)
    const isWatched = mayWarn && plan.clients === 2 && this.weakness === undefined
    const done = this.examiner.play({ ...fixed, plan }, isWatched ? 'trace' : 'facts')
    if (done === undefined) return undefined
    const { facts } = done
    const verdict = done.result.verdicts.find(({ guarantee }) => guarantee === 'invariant')?.verdict
    const jobs = jobsIn(facts)
    if (name === 'race') this.errors.add(facts, true)
    counts.jobs += jobs.length
    counts.returned += jobs.filter(({ hasReturned }) => hasReturned).length
    if (verdict === 'inconclusive') counts.unjudged++
    if (facts.some(({ kind }) => kind === 'invariant-unended')) this.noteUnended(name, plan)
    for (const one of facts)
      if (one.kind === 'job-asks' && one.node === INVARIANT_NODE) this.readServers.add(one.to)
    const isFirstToAct = this.awaitsRecovery === undefined && hasActedIn(facts)
    if (isFirstToAct) this.awaitsRecovery = true
    for (const fault of verdict === 'inconclusive' ? [] : plan.faults)
      if (fault.kind === 'pause')
        counts.longestPauseMs = Math.max(counts.longestPauseMs, fault.forMs)
    if (verdict === 'held' && 'events' in done)
      this.weakness = (this.weaknessIn ??= watchWeakness(runner, planOf))(done.events)
    if (verdict !== 'held' || isFirstToAct || (isWatched && this.weakness !== undefined))
      this.examiner.quietRuns?.note(plan, false)
    if (verdict === 'held' && fixed.only === undefined)
      this.offerChildren(name, scene, facts, (fixed.depth ?? 0) + 1)
    return jobs
  }

  private noteUnended(name: JobEndingName, plan: Plan): void {
    this.unendedIn.add(name)
    this.awaitsRecovery = true
    if (this.unended !== undefined) return
    // Only a full trace has the lines of requests.
    const fact = this.runner
      .run(plan, 'trace')
      .facts.find((one) => one.kind === 'invariant-unended')
    const when = `${name === 'race' ? 'although' : 'when'} ${endingText(this.operation, jobEnding(name))}`
    this.unended = fact && `${when}, ${unendedText(fact)}`
  }

  private offerChildren(
    name: JobEndingName,
    parent: ScenarioPlan,
    facts: readonly FactEvent[],
    depth: number,
  ): void {
    const { frontier, kinds, goesDeeper, quietRuns } = this.examiner
    if (!goesDeeper || depth > DEPTH_MAX) return
    for (const { trouble, kind, names, cost, scene } of errorPathMoves(
      this.operation,
      this.troubles,
      parent,
      facts,
    )) {
      const worst = JOB_ENDINGS.findLast((one) => one === name || one === trouble.ending) ?? name
      const play = (rank: number): void => {
        if (this.isSettled(worst)) return
        kinds.set(kind, kinds.get(kind) ?? false)
        quietRuns?.note(this.planOf(parent), false)
        this.play(worst, scene, { rank, depth })
      }
      frontier.offer({ move: trouble.name, names, rank: Math.max(1, depth - 1) + cost, play })
    }
  }
}

export const examineOperation = (runner: Runner, options: ExamineOptions): Examined => {
  const operation = runner.algorithm as Operation
  const search = new OperationSearch(runner, options)
  const { troubles, examiner, counts } = search
  const sweep = new JobSweep(operation, troubles, options.faults?.includes('disk') ?? true)
  for (const name of JOB_ENDINGS) search.sweep(name, sweep.scenesFor(name))
  const examined = examiner.search(DEEPER_RUNS.operation)
  const { awaitsRecovery, unended, readServers } = search
  const isRefuted = search.weakness === READS_NOTHING && readServers.size > 0
  const weakness = isRefuted ? undefined : search.weakness
  const rarelyRead = operation.observed.unreadServers.filter((node) => readServers.has(node))
  return {
    ...examined,
    sweep: {
      ...counts,
      clients: sweep.clients,
      troubles: troubles.map(({ name }) => name),
      errors: search.errors.all,
      leftOut: sweep.leftOut,
      ...given({ weakness, awaitsRecovery, unended }),
      ...(rarelyRead.length > 0 && { rarelyRead }),
    },
  }
}
