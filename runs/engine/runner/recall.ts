/** Recalls recent runs: naming, shrinking and repairing a failure ask for the same plans several times. */

import type { Plan } from '../plan/plan.ts'
import { heartbeat } from '../run/heartbeat.ts'
import { judge } from '../run/judge.ts'
import type { RunOptions, RunWithFacts } from '../run/run-plan.ts'
import { headerOf } from '../run/setup.ts'
import { checkersOf } from '../workloads/index.ts'

/** The events that are kept, of all runs together: a few MB. */
export const RECALLED_EVENTS_MAX = 20_000
/** The plan and the result of a run take about as much memory as so many events. */
const EVENTS_PER_RESULT = 50

const sizeOf = ({ facts }: RunWithFacts): number => EVENTS_PER_RESULT + facts.length

/** The limit of events does not affect a run that stays within it. */
const fits = ({ result }: RunWithFacts, { eventsMax }: Plan): boolean =>
  result.why === 'event-budget' ? result.plan.eventsMax === eventsMax : result.events <= eventsMax

/** Judges the facts of a run again, for a plan that gives the same run. */
export const judgeAgain = (
  { result, facts }: RunWithFacts,
  plan: Plan,
  { checkers = checkersOf(result.algorithm) }: Pick<RunOptions, 'checkers'>,
): RunWithFacts => {
  heartbeat()
  const { setup, endedAtMs: atMs, why, idle, faultsOverAtMs } = result
  const end = { atMs, why, idle, faultsOverAtMs: faultsOverAtMs ?? Infinity }
  return {
    result: { ...result, plan, ...judge(checkers, headerOf(plan, setup), facts, end) },
    facts,
  }
}

/** The runs of one lock that were used last. */
export class RecentRuns {
  /** By plan without its limit of events, the least recently used first. */
  private readonly runs = new Map<string, RunWithFacts>()
  private size = 0

  /** Whether the facts of a run are all that these options need. */
  static fit(options: RunOptions): boolean {
    return Object.keys(options).every((name) => name === 'checkers' || name === 'lines')
  }

  /** A recent run of the plan, judged by these checkers, or else a new one. */
  recall(plan: Plan, options: RunOptions, make: () => RunWithFacts): RunWithFacts {
    const key = JSON.stringify({ ...plan, eventsMax: 0 })
    const known = this.take(key)
    const done = known && fits(known, plan) ? judgeAgain(known, plan, options) : make()
    this.keep(key, done)
    return done
  }

  private take(key: string): RunWithFacts | undefined {
    const known = this.runs.get(key)
    if (known !== undefined) this.size -= sizeOf(known)
    this.runs.delete(key)
    return known
  }

  private keep(key: string, done: RunWithFacts): void {
    if (sizeOf(done) > RECALLED_EVENTS_MAX) return
    this.runs.set(key, done)
    this.size += sizeOf(done)
    for (const oldest of this.runs.keys()) {
      if (this.size <= RECALLED_EVENTS_MAX) break
      this.take(oldest)
    }
  }
}
