/** Runs the checkers on a saved trace, as in the original run. */

import {
  commitCheckers,
  lockCheckers,
  lockCheckersWithInvariant,
  operationCheckers,
} from '#checkers'
import type { Checker, GuaranteeName, RunEnd } from '#checkers'
import { FACT_KINDS } from '#sim'
import type { FactEvent, TraceEvent } from '#sim'
import { warn } from '../engine/plan/warn.ts'
import { judge } from '../engine/run/judge.ts'
import type { Judged } from '../engine/run/judge.ts'
import { headerOf } from '../engine/run/setup.ts'
import type { TraceEnd } from '../engine/run/trace.ts'
import { endedEarly } from '../engine/run/warnings.ts'
import type { Remark } from '../engine/run/warnings.ts'
import type { Trace } from './trace-file.ts'
import { VERSION } from './version.ts'

/** The results that follow from the events of a run. */
export interface JudgedTrace<Guarantee extends string = GuaranteeName> extends Judged<Guarantee> {
  /** Faults that took effect, by their index in the plan. */
  readonly landed: readonly number[]
  /** The pauses and delays that outlasted the run; left out if there are none. */
  readonly remarks?: readonly Remark[]
}

/** Removes the times of nodes' own clocks, which checkers do not see in a run. */
const asInRun = (event: FactEvent): FactEvent => {
  if (event.wallMs === undefined) return event
  const { wallMs: _wallMs, ...rest } = event
  return rest as FactEvent
}

const CHECKERS = { lock: lockCheckers, protocol: commitCheckers, operation: operationCheckers }

const kinds: ReadonlySet<string> = new Set(FACT_KINDS)

/** Checkers see only facts, not the traffic of a full trace. */
const isFact = (event: TraceEvent): event is FactEvent => kinds.has(event.kind)

const warnOfOtherVerdicts = (
  version: string,
  end: TraceEnd,
  { verdicts }: Judged<string>,
): void => {
  const changed = end.verdicts.flatMap(({ guarantee, verdict }) => {
    const now = verdicts.find((one) => one.guarantee === guarantee)?.verdict ?? verdict
    return now === verdict ? [] : [`${guarantee} was saved as ${verdict}, but is ${now}`]
  })
  if (changed.length === 0) return
  const or = version === VERSION ? '' : `, or locksim ${version} judged it differently`
  warn(`the trace of run ${end.hash} is damaged${or}: ${changed.join('; ')}`)
}

/** Checks a saved trace, e.g. with a checker that did not exist when it was written. It does not run the lock, and warns if the usual checkers contradict the saved verdicts. */
export const judgeTrace = <Guarantee extends string = GuaranteeName>(
  { plan, events, end, ...setup }: Trace,
  checkers?: readonly Checker<Guarantee>[],
): JudgedTrace<Guarantee> => {
  const { kind, hasInvariant } = setup.lock
  const byDefault = hasInvariant === true ? lockCheckersWithInvariant : CHECKERS[kind]
  const facts = events.filter(isFact)
  const landed = new Set<number>()
  for (const fact of facts) if (fact.kind === 'fault-began') landed.add(fact.fault)
  const runEnd: RunEnd = {
    atMs: end.endedAtMs,
    why: end.why,
    idle: end.idle,
    faultsOverAtMs: end.faultsOverAtMs ?? Infinity,
  }
  const judged = judge(
    checkers ?? (byDefault as readonly Checker<string>[] as readonly Checker<Guarantee>[]),
    headerOf(plan, setup),
    facts.map(asInRun),
    runEnd,
  )
  if (checkers === undefined) warnOfOtherVerdicts(setup.locksim, end, judged)
  const remarks = endedEarly(plan, facts, end.endedAtMs)
  return {
    ...judged,
    landed: [...landed].sort((one, other) => one - other),
    ...(remarks.length > 0 && { remarks }),
  }
}
