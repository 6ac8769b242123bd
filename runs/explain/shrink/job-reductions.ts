/** Weaker plans of an operation: plainer scripts, and shorter faults with earlier rivals. */

import type { AnyAlgorithm } from '#algorithms'
import { isOperation } from '#algorithms'
import { omitted } from '../../engine/plan/defaults.ts'
import type { Plan, ScriptTurn } from '../../engine/plan/plan.ts'
import { lengthOfFault, timesOf } from '../../engine/workloads/operation/operation-times.ts'
import { replaced, without } from './reduction.ts'
import type { Reduction } from './reduction.ts'
import { withLengths } from './simpler-faults.ts'
import { simplerNumbers } from './simpler-numbers.ts'
import { scriptsToShrink, startsOf, withScripts, withStarts } from './starts.ts'

/** No scripts, the time of each first job as the start of its client, a job less, or a rounder time. */
export const plainerScripts: Reduction = function* (plan, { algorithm }) {
  const scripts = scriptsToShrink(plan, algorithm)
  if (scripts === undefined) return
  const starts = startsOf(plan).map((ms, client) => Math.max(ms, scripts[client]?.[0]?.atMs ?? 0))
  const started = withStarts(plan, starts)
  yield { ...started, workload: omitted(started.workload, 'scripts') }
  yield withScripts(
    started,
    scripts.map((turns) => replaced(turns, 0, {})),
  )
  for (const [client, turns] of scripts.entries()) {
    const withTurns = (others: ScriptTurn[]): Plan =>
      withScripts(plan, replaced(scripts, client, others))
    for (const [index, { atMs = 0 }] of turns.entries()) {
      if (turns.length > 1) yield withTurns(without(turns, index))
      for (const ms of simplerNumbers(atMs))
        yield withTurns(replaced(turns, index, ms === 0 ? {} : { atMs: ms }))
    }
  }
}

/** A rival comes just before a long fault ends, so the fault can only be shorter if the rival is earlier by as much. */
export const shorterWithRivals: Reduction = function* (plan, { algorithm }) {
  if (!isOperation(algorithm)) return
  for (const lengthMs of new Set(plan.faults.map(lengthOfFault))) {
    for (const shorterMs of simplerNumbers(lengthMs, { least: 1 })) {
      const moved = (ms: number): number =>
        ms > lengthMs / 2 ? Math.max(0, ms + shorterMs - lengthMs) : ms
      const scripts = plan.workload.scripts?.map((turns) =>
        turns.map(({ atMs }) => (atMs === undefined ? {} : { atMs: moved(atMs) })),
      )
      yield {
        ...withScripts(withStarts(plan, startsOf(plan).map(moved)), scripts),
        faults: plan.faults.map((one) =>
          withLengths(one, (ms) => (ms === lengthMs ? shorterMs : ms)),
        ),
      }
    }
  }
}

/** Whether a client that comes late in a long fault would come earlier. It would only poll, which makes the story longer. */
export const hastensRival = (weaker: Plan, plan: Plan, algorithm: AnyAlgorithm): boolean => {
  if (!isOperation(algorithm)) return false
  const { raceMs } = timesOf(algorithm)
  const isLong = (ms: number): boolean => ms > raceMs
  const starts = startsOf(weaker)
  return (
    plan.faults.map(lengthOfFault).some(isLong) &&
    startsOf(plan).some(
      (ms, client) => isLong(ms) && (starts[client] ?? 0) < Math.min(ms, Number(ms.toPrecision(2))),
    )
  )
}
