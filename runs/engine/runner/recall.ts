/** Recalls recent runs: naming, shrinking and repairing a failure ask for the same plans several times. */

import type { AnyAlgorithm } from '#algorithms'
import type { FactEvent } from '#sim'
import type { Plan } from '../plan/plan.ts'
import { checkersOf } from '../workloads/index.ts'
import { heartbeat } from '../run/heartbeat.ts'
import { judge } from '../run/judge.ts'
import { run } from '../run/run-plan.ts'
import type { RunOptions, RunResult } from '../run/run-plan.ts'
import { headerOf } from '../run/setup.ts'

/** The result of a run, and its facts. */
export interface RunWithFacts {
  readonly result: RunResult
  readonly facts: readonly FactEvent[]
}

/** The events that are kept, of all runs together: a few MB. */
export const RECALLED_EVENTS_MAX = 20_000
/** The plan and the result of a run take about as much memory as so many events. */
const EVENTS_PER_RESULT = 50

const sizeOf = ({ facts }: RunWithFacts): number => EVENTS_PER_RESULT + facts.length

/** The limit of events does not affect a run that stays within it. */
const fits = ({ result }: RunWithFacts, { eventsMax }: Plan): boolean =>
  result.why === 'event-budget' ? result.plan.eventsMax === eventsMax : result.events <= eventsMax

/** The runs of one lock that were used last. */
class RecentRuns {
  readonly algorithm: AnyAlgorithm
  /** By plan without its limit of events, the least recently used first. */
  private readonly runs = new Map<string, RunWithFacts>()
  private size = 0

  constructor(algorithm: AnyAlgorithm) {
    this.algorithm = algorithm
  }

  take(key: string): RunWithFacts | undefined {
    const known = this.runs.get(key)
    if (known !== undefined) this.size -= sizeOf(known)
    this.runs.delete(key)
    return known
  }

  keep(key: string, done: RunWithFacts): void {
    if (sizeOf(done) > RECALLED_EVENTS_MAX) return
    this.runs.set(key, done)
    this.size += sizeOf(done)
    for (const oldest of this.runs.keys()) {
      if (this.size <= RECALLED_EVENTS_MAX) break
      this.take(oldest)
    }
  }
}

let recent: RecentRuns | undefined

/** Does work in which runs of this lock may be recalled. They are forgotten afterwards, because a program may change its lock. */
export const withRecall = <Result>(algorithm: AnyAlgorithm, work: () => Result): Result => {
  const outer = recent
  if (outer?.algorithm !== algorithm) recent = new RecentRuns(algorithm)
  try {
    return work()
  } finally {
    recent = outer
  }
}

type RecallOptions = Pick<RunOptions, 'checkers' | 'extraRequest'> & {
  readonly algorithm: AnyAlgorithm
}

/** Runs a plan, and collects its facts. It is never recalled, so it shows whether the lock repeats itself. */
export const runWithFacts = (plan: Plan, options: RecallOptions): RunWithFacts => {
  const facts: FactEvent[] = []
  return { result: run(plan, { ...options, fact: (event) => facts.push(event) }), facts }
}

/** Judges the facts of a run again, for a plan that gives the same run. */
export const judgeAgain = (
  { result, facts }: RunWithFacts,
  plan: Plan,
  { algorithm, checkers = checkersOf(algorithm) }: RecallOptions,
): RunWithFacts => {
  heartbeat()
  const { setup, endedAtMs: atMs, why, idle, faultsOverAtMs } = result
  const end = { atMs, why, idle, faultsOverAtMs: faultsOverAtMs ?? Infinity }
  return {
    result: { ...result, plan, ...judge(checkers, headerOf(plan, setup), facts, end) },
    facts,
  }
}

/** Runs a plan. Within `withRecall`, the checkers get the facts of a recent run of it instead, if there is one. */
export const runOrRecall = (plan: Plan, options: RecallOptions): RunWithFacts => {
  if (recent?.algorithm !== options.algorithm || options.extraRequest !== undefined)
    return runWithFacts(plan, options)
  const key = JSON.stringify({ ...plan, eventsMax: 0 })
  const known = recent.take(key)
  const isKnown = known !== undefined && fits(known, plan)
  const done = isKnown ? judgeAgain(known, plan, options) : runWithFacts(plan, options)
  recent.keep(key, done)
  return done
}
