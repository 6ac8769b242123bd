/** Aims the faults of a plan at what its clients were doing, so that they hit the same action in similar plans. */

import { CLIENT_AIMS, faults as faultKinds } from '#sim'
import type { AnyFaultPlan, FactKind, Moment, TraceEvent } from '#sim'
import { DEFAULTS } from '../../engine/plan/defaults.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { isClient } from '../../engine/plan/lock-setup.ts'
import type { Runner } from '../../engine/runner/runner.ts'
import { startsOf, withStarts } from './starts.ts'

/** Time before the first client starts, so that a fault can begin before it. */
const LEAD_MS = 10
/** One request more or less moves what follows by about so much, on the default network. */
const SHIFTS_MS = [-1, 1, -2, 2]

/** How much slower the messages of a plan are than by default. */
const slownessOf = ({ network }: Plan): number =>
  Math.max(1, network.latencyMs.maxMs / DEFAULTS.network.latencyMs.maxMs)

const isAction = ({ kind }: TraceEvent): boolean => CLIENT_AIMS.some((aim) => aim === kind)

const isMessage = ({ kind }: TraceEvent): boolean =>
  kind === 'request-sent' || kind === 'reply-sent'

/** The client that a fault affects, or whose action it waits for. */
const clientOf = (fault: AnyFaultPlan): string | undefined => {
  const aimed = typeof fault.at === 'object' ? [fault.at.node] : []
  return [...faultKinds[fault.kind].nodes(fault), ...aimed].find(isClient)
}

/** The events of a run, to find out what a client was doing when a fault took effect. */
class Course {
  private readonly events: readonly TraceEvent[]
  /** The position of the event at which each fault took effect. */
  private readonly effects = new Map<number, number>()

  constructor(plan: Plan, runner: Runner) {
    this.events = runner.run(plan, 'trace', { checkers: [], lines: 'none' }).events
    for (const [position, event] of this.events.entries())
      if (event.kind === 'fault-began') this.effects.set(event.fault, position)
  }

  /** The fault, aimed at what its client was doing; unchanged if no client was involved. */
  aimed(fault: AnyFaultPlan, index: number): AnyFaultPlan {
    const effect = this.effects.get(index)
    const client = clientOf(fault)
    if (effect === undefined || client === undefined) return fault
    const last = this.events.findLastIndex(
      (event, position) => position < effect && event.node === client && isAction(event),
    )
    const action = this.events[last]
    if (action === undefined) return fault
    const at = this.momentOf(action, last)
    if (fault.kind !== 'message') {
      const afterMs = this.timeOf(effect) - action.atMs
      return { ...fault, at: afterMs === 0 ? at : { ...at, afterMs } }
    }
    // Without its operation: the other version may use another one for the same step.
    const { operation: _operation, ...any } = fault
    const { from, to } = fault
    // The last one is the message that was affected.
    const sent = this.events
      .slice(last, effect)
      .filter(
        (event) => isMessage(event) && event.node === from && 'to' in event && event.to === to,
      )
    return { ...any, at, nth: Math.max(1, sent.length) }
  }

  /** The same fault a little earlier or later, by time or by one message. */
  shifted(fault: AnyFaultPlan, index: number, byMs: number): AnyFaultPlan {
    const effect = this.effects.get(index)
    if (effect === undefined) return fault
    if (fault.kind !== 'message') return { ...fault, at: Math.max(0, this.timeOf(effect) + byMs) }
    const aimed = this.aimed(fault, index) as typeof fault
    return { ...aimed, nth: Math.max(1, (aimed.nth ?? 1) + Math.sign(byMs)) }
  }

  private timeOf(position: number): number {
    return this.events[position]?.atMs ?? 0
  }

  private momentOf({ kind, node }: TraceEvent, position: number): Exclude<Moment, number> {
    const nth = this.events
      .slice(0, position + 1)
      .filter((event) => event.kind === kind && event.node === node).length
    return { node, event: kind as FactKind, nth }
  }
}

const later = (plan: Plan, byMs: number): Plan => ({
  ...withStarts(
    plan,
    startsOf(plan).map((ms) => ms + byMs),
  ),
  faults: plan.faults.map((fault) =>
    typeof fault.at === 'number' ? { ...fault, at: fault.at + byMs } : fault,
  ),
})

/** The plan with its faults aimed at what clients do, and the same a little earlier and later. */
export const retimed = (plan: Plan, runner: Runner): readonly Plan[] => {
  const delayed = later(plan, LEAD_MS)
  const course = new Course(delayed, runner)
  const change = (one: (fault: AnyFaultPlan, index: number) => AnyFaultPlan): Plan => ({
    ...delayed,
    faults: delayed.faults.map(one),
  })
  return [
    change((fault, index) => course.aimed(fault, index)),
    ...SHIFTS_MS.map((byMs) =>
      change((fault, index) => course.shifted(fault, index, byMs * slownessOf(plan))),
    ),
  ]
}
