/** A task for a guarded thread: runs the plans of one lock, and returns a hash or an error for each. */

import { SimulationError } from '#sim'
import type { TraceEvent } from '#sim'
import { filesOf, inModuleOf } from '../../engine/plan/loaded.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { run } from '../../engine/runner/runner.ts'
import { beginRun } from '../../engine/run/heartbeat.ts'
import { lockOf } from './load-in-thread.ts'
import { withReadOnlyViews } from './read-only.ts'
import { runSimilar } from './similar-runs.ts'
import type { SimilarSearch } from './similar-runs.ts'
import { outlineLock } from './stand-in.ts'
import type { LockOutline } from './stand-in.ts'

/** What to run. */
export interface PlansTask {
  /** Name or path of the lock. */
  readonly reference: string
  readonly plans: readonly Plan[]
  /** Indices of the plans whose full trace is wanted. */
  readonly traced: readonly number[]
  /** Also runs plans that are similar to one that failed. */
  readonly similar?: SimilarSearch
  readonly wantsOutline?: boolean
}

/** How one run ended. */
export interface PlanRun {
  /** The trace hash; undefined if the lock's own code ended the run. */
  readonly hash: string | undefined
  readonly error: string | undefined
  readonly trace: readonly TraceEvent[] | undefined
}

/** The result of the task. */
export interface PlansResult {
  readonly lock: string
  readonly runs: readonly PlanRun[]
  /** What came of the similar plans. */
  readonly similar?: unknown
  /** Only of real code. */
  readonly outline?: LockOutline | undefined
  /** Trapped functions that the module called while it was loaded, with the calling lines. */
  readonly loadCalls: ReadonlyMap<string, string>
}

export const runPlans = async ({
  reference,
  plans,
  traced,
  similar,
  wantsOutline = false,
}: PlansTask): Promise<PlansResult> => {
  const { lock, calls } = await lockOf(reference)
  const algorithm = inModuleOf(lock, withReadOnlyViews(lock))
  const runs = plans.map((plan, index): PlanRun => {
    beginRun(index)
    const trace: TraceEvent[] | undefined = traced.includes(index) ? [] : undefined
    try {
      const { hash } = run(plan, {
        algorithm,
        checkers: [],
        ...(trace === undefined ? {} : { record: (event) => trace.push(event) }),
      })
      return { hash, error: undefined, trace }
    } catch (error) {
      if (!(error instanceof SimulationError)) throw error
      return { hash: undefined, error: error.message, trace }
    }
  })
  if (similar !== undefined) beginRun(plans.length)
  const found = similar && (await runSimilar(algorithm, similar))
  const outline =
    wantsOutline && lock.realCode !== undefined
      ? outlineLock(lock, (await filesOf(lock)) ?? [])
      : undefined
  return { lock: lock.name, runs, outline, similar: found, loadCalls: calls }
}
