/** Warnings about a run that no guarantee covers: a release that never returns, a run that ends too early, a process that ends itself. */

import { inMs } from '#checkers'
import type { RunEnd } from '#checkers'
import { faults } from '#sim'
import type { FactEvent } from '#sim'
import { DEFAULTS } from '../plan/defaults.ts'
import type { Plan } from '../plan/plan.ts'
import type { RunResult } from './run-plan.ts'

/** A likely error in the lock's code, or in the plan. */
export interface Remark {
  readonly kind: 'never-released' | 'event-budget' | 'ended-early' | 'process-ended'
  readonly node: string | undefined
  readonly atMs: number
  /** For an error in the lock's code, it contains the lock's name, the seed, the node and the time. */
  readonly message: string
  /** Why a process ended, as its code reported it. */
  readonly reason?: string
}

/** The end of a run, as far as the warnings need it. */
type EndOfRun = Pick<RunResult, 'why' | 'endedAtMs' | 'faultsOverAtMs'> & Pick<RunEnd, 'idle'>

/** Facts that show how far a client is in its round. */
const STAGES: readonly FactEvent['kind'][] = [
  'acquiring',
  'granted',
  'denied',
  'releasing',
  'released',
  'reentering',
  'leaving-inner',
  'crashed',
  'restarted',
  'finished',
  'withdrew',
]

const INSIDE: Readonly<Partial<Record<FactEvent['kind'], string>>> = {
  acquiring: 'acquire',
  reentering: 'acquire',
  releasing: 'release',
  'leaving-inner': 'release',
}

/** The last of these facts for each client. */
const lastStages = (facts: readonly FactEvent[]): readonly FactEvent[] => {
  const last = new Map<string, FactEvent>()
  for (const fact of facts) if (STAGES.includes(fact.kind)) last.set(fact.node, fact)
  return [...last.values()]
}

const neverReleased = (
  plan: Plan,
  stages: readonly FactEvent[],
  { idle, endedAtMs, faultsOverAtMs }: EndOfRun,
): readonly Remark[] => {
  // While a fault is active, or shortly after, a release may take long.
  if (faultsOverAtMs === null) return []
  return stages.flatMap(({ kind, node, atMs }) => {
    const waitedMs = endedAtMs - Math.max(atMs, faultsOverAtMs)
    if (INSIDE[kind] !== 'release' || !(idle === true || waitedMs > plan.progressWithinMs))
      return []
    const message = `${plan.algorithm}, seed ${plan.seed}: the release that ${node} began at ${atMs} ms never returned, although no fault was active any more; let release time out and return 'unknown' if there is no reply`
    return [{ kind: 'never-released', node, atMs, message }]
  })
}

/** How many clients a warning names. */
const NAMED_MAX = 3

const eventBudget = (
  plan: Plan,
  stages: readonly FactEvent[],
  { why, endedAtMs }: EndOfRun,
): readonly Remark[] => {
  // Drawn plans have a low limit of events, so that many of them can be run.
  if (why !== 'event-budget' || plan.drawn) return []
  const inside = stages.flatMap(({ kind, node, atMs }) =>
    INSIDE[kind] === undefined ? [] : [`${node} in ${INSIDE[kind]} since ${atMs} ms`],
  )
  const others = inside.splice(NAMED_MAX).length
  if (others > 0) inside.push(`and ${others} more`)
  const where = inside.length === 0 ? '' : `; then ${inside.join(', ')}`
  const message = `${plan.algorithm}, seed ${plan.seed}: reached the limit of ${plan.eventsMax} events at ${endedAtMs} ms${where}; the usual causes are a loop with a very short sleep, and many clients`
  return [{ kind: 'event-budget', node: undefined, atMs: endedAtMs, message }]
}

/** For how long a fault holds back a process or a message, which may do harm afterwards. */
const holdsBackMs = (fault: Plan['faults'][number]): number => {
  const { what, overAfterMs = 0, endsClient = false } = faults[fault.kind].holdsUp(fault)
  return what === 'process' && !endsClient && 'forMs' in fault ? (fault.forMs ?? 0) : overAfterMs
}

/** A written plan without a time limit of its own, in which a pause or a delay outlasts the default. */
export const endedEarly = (
  plan: Plan,
  facts: readonly FactEvent[],
  endedAtMs: number,
): readonly Remark[] => {
  if (plan.drawn || plan.horizonMs !== DEFAULTS.horizonMs || endedAtMs < plan.horizonMs) return []
  return facts.flatMap((fact) => {
    if (fact.kind !== 'fault-began') return []
    const fault = plan.faults[fact.fault]
    if (fault === undefined || fact.atMs + holdsBackMs(fault) < endedAtMs) return []
    const message = `the run ended at ${inMs(endedAtMs)}, before fault ${fact.fault} (${fault.kind}) was over (horizonMs in the plan)`
    return [{ kind: 'ended-early', node: fact.node, atMs: endedAtMs, message }]
  })
}

/** `EX_TEMPFAIL` of sysexits.h: a process that exits with it expects to be started again. */
export const RESTART_CODE = 75

/** Processes that ended because of their own code, such as an unhandled rejection: the first one says enough. */
const processEnded = (plan: Plan, facts: readonly FactEvent[]): readonly Remark[] => {
  const first = facts.find(
    (fact) =>
      fact.kind === 'crashed' &&
      fact.why !== undefined &&
      fact.why !== `process.exit(${RESTART_CODE})` &&
      fact.stopped === undefined,
  )
  if (first?.kind !== 'crashed') return []
  const { node, atMs, why } = first
  const message = `${plan.algorithm}, seed ${plan.seed}: the process of ${node} ended itself at ${atMs} ms: ${why}`
  return [{ kind: 'process-ended', node, atMs, message, reason: String(why) }]
}

/** The warnings about a run, from its facts and its end. */
export const remarksOf = (
  plan: Plan,
  facts: readonly FactEvent[],
  end: EndOfRun,
): readonly Remark[] => {
  const ended = processEnded(plan, facts)
  if (end.why === 'finished') return ended
  const stages = lastStages(facts)
  return [
    ...eventBudget(plan, stages, end),
    ...endedEarly(plan, facts, end.endedAtMs),
    ...neverReleased(plan, stages, end),
    ...ended,
  ]
}
