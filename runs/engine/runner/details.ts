/** How much of a run a runner returns. More detail takes longer, and never changes the run. */

import type { AnyAlgorithm } from '#algorithms'
import type { FactEvent, TraceEvent } from '#sim'
import type { Plan } from '../plan/plan.ts'
import { logRecorder } from '../requests/request-log.ts'
import type { RequestLog } from '../requests/request-log.ts'
import { requestRecorder } from '../requests/traced-requests.ts'
import type { RecorderOptions, TracedRun } from '../requests/traced-requests.ts'
import type { RunRecorder, RunResult, RunWithFacts } from '../run/run-plan.ts'

export interface Details {
  /** The verdicts, the hash and the costs. */
  readonly result: RunResult
  /** Also what the checkers have read. */
  readonly facts: RunWithFacts
  /** Also every message and every reading of a clock. */
  readonly trace: RunWithFacts & { readonly events: readonly TraceEvent[] }
  /** The facts, and each request to the lock's servers with its hold, its reply and its effect. */
  readonly requests: TracedRun
  /** The same with what the servers and the callers report about each request. */
  readonly log: RequestLog
}

export type Detail = keyof Details

/** The options of a run. A detail other than `result` replaces the listeners that it needs itself. */
export type DetailOptions = Omit<RecorderOptions, 'algorithm'>

type Recorders = {
  readonly [Wanted in Detail]: (
    options: DetailOptions,
    algorithm: AnyAlgorithm,
    plan: Plan,
  ) => RunRecorder<Details[Wanted]>
}

export const RECORDERS: Recorders = {
  result: (listeners) => ({ listeners, finish: (result) => result }),
  facts(options) {
    const facts: FactEvent[] = []
    return {
      listeners: { ...options, fact: (event) => facts.push(event) },
      finish: (result) => ({ result, facts }),
    }
  },
  trace(options, ...run) {
    const events: TraceEvent[] = []
    const { listeners, finish } = RECORDERS.facts(options, ...run)
    return {
      listeners: { ...listeners, record: (event) => events.push(event) },
      finish: (result) => ({ ...finish(result), events }),
    }
  },
  requests: requestRecorder,
  log: logRecorder,
}
