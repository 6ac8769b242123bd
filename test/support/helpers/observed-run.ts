/** Runs a plan and keeps its events, for tests of what a lock sends and when. */

import type { TraceEvent } from '#sim'
import { parsePlan } from '../../../runs/engine/plan/plan.ts'
import type { PlanInput } from '../../../runs/engine/plan/plan.ts'
import { run } from '../../../runs/engine/runner/runner.ts'

export type Faults = NonNullable<PlanInput['faults']>
export type LockValues = NonNullable<PlanInput['parameters']>

/** With two clients, one round and a latency of 1 ms, unless the plan says otherwise. */
export const observedRun = (input: Omit<PlanInput, 'format'>) => {
  const events: TraceEvent[] = []
  const { verdicts } = run(
    parsePlan({
      format: 'locksim-plan/1',
      clients: 2,
      rounds: 1,
      network: { latencyMs: { minMs: 1, maxMs: 1 } },
      ...input,
    }),
    { record: (event) => void events.push(event) },
  )
  const timesOf = (isMeant: (event: TraceEvent) => boolean): number[] =>
    events.filter(isMeant).map(({ atMs }) => atMs)
  return {
    verdictOf: (name: string) => verdicts.find(({ guarantee }) => guarantee === name)?.verdict,
    /** When the node had an event of this kind. */
    times: (node: string, kind: TraceEvent['kind']) =>
      timesOf((event) => event.node === node && event.kind === kind),
    /** When the node sent a request that has this word as a value: an operation, or the name of a script. */
    sent: (node: string, word: string) =>
      timesOf(
        (event) =>
          event.node === node &&
          event.kind === 'request-sent' &&
          Object.values(event.body as object).includes(word),
      ),
  }
}

/** The time from each entry to the next. */
export const gapsOf = (timesMs: readonly number[]): number[] =>
  timesMs.slice(1).map((atMs, index) => atMs - (timesMs[index] ?? 0))
