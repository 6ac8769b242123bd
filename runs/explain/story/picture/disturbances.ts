/** What faults did to the nodes of a run: pauses, crashes, partitions, clocks that were changed, replicas that took over. */

import type { AnyFaultPlan, TraceEvent } from '#sim'
import type { Plan } from '../../../engine/plan/plan.ts'
import { isInstant } from './lane-texts.ts'
import { collectSpans } from './span.ts'
import type { Span } from './span.ts'

/** One effect of a fault on one node. A clock change, a promotion, a signal, an eviction and one refused request have no length. */
export interface Disturbance extends Span {
  readonly kind:
    | 'paused'
    | 'suspended'
    | 'crashed'
    | 'cut'
    | 'disk'
    | 'stall'
    | 'lag'
    | 'clock'
    | 'promoted'
    | 'signal'
    | 'refusing'
    | 'refused'
    | 'evicted'
  readonly node: string
  /** Whether it ended before the run did. */
  readonly isOver: boolean
  /** The fault of the plan, by its index, where it is known. */
  readonly fault?: number
  /** By how much the wall clock was set forward. */
  readonly byMs?: number
  readonly driftPpm?: number
  /** The error with which a server refuses requests. */
  readonly error?: string
  /** How a process ended that is down because it was asked to. */
  readonly stopped?: 'exited' | 'killed'
}

/** Nodes on the smaller side of a partition. Their lane shows it. */
const cutOffBy = (fault: AnyFaultPlan | undefined): readonly string[] => {
  if (fault?.kind !== 'partition') return []
  const { groups, oneWay } = fault
  const [first = [], ...others] = groups
  if (oneWay === true) return first
  const smallest = Math.min(...groups.map(({ length }) => length))
  return others.find(({ length }) => length === smallest && length < first.length) ?? first
}

/** Effects that nodes state no facts about: they last as long as the fault. */
const lastingEffect = (
  fault: AnyFaultPlan | undefined,
): Pick<Disturbance, 'kind' | 'error'> & { readonly nodes: readonly string[] } => {
  if (fault?.kind === 'refuse') {
    const { node, error, forMs } = fault
    return { kind: forMs === undefined ? 'refused' : 'refusing', nodes: [node], error }
  }
  if (fault?.kind === 'evict') return { kind: 'evicted', nodes: [fault.node] }
  return fault?.kind === 'disk' || fault?.kind === 'stall' || fault?.kind === 'lag'
    ? { kind: fault.kind, nodes: [fault.node] }
    : { kind: 'cut', nodes: cutOffBy(fault) }
}

/** The disturbances of a run that ended at `endMs`. */
export const disturbancesOf = (
  plan: Plan,
  events: readonly TraceEvent[],
  endMs: number,
): readonly Disturbance[] => {
  const spans = collectSpans<Disturbance>(endMs)
  /** The last fault that began. Its effects follow at once. */
  let latest: { readonly fault: number; readonly atMs: number } | undefined
  const over = { isOver: true }
  const pauseOf = (node: string, fault?: number): string => `pause ${fault ?? ''} ${node}`
  /** Nodes that have just resumed. The end of a fault follows, and says which of their pauses is over. */
  let resumed: string[] = []
  for (const event of events) {
    const { node, atMs: fromMs } = event
    const cause = latest?.atMs === fromMs ? { fault: latest.fault } : {}
    const begin = (
      kind: Disturbance['kind'],
      more: Partial<Disturbance> = {},
      key = `${kind} ${node}`,
    ): void => spans.begin(key, { kind, node, fromMs, isOver: false, ...cause, ...more })
    switch (event.kind) {
      case 'fault-began': {
        const { fault } = event
        latest = { fault, atMs: fromMs }
        const { kind, nodes, ...more } = lastingEffect(plan.faults[fault])
        for (const one of nodes) {
          const span = { kind, node: one, fromMs, isOver: false, fault, ...more }
          spans.begin(`${kind} ${fault} ${one}`, span)
          if (isInstant(kind)) spans.end(`${kind} ${fault} ${one}`, fromMs, over)
        }
        break
      }
      case 'fault-ended': {
        const { kind, nodes } = lastingEffect(plan.faults[event.fault])
        for (const one of nodes) spans.end(`${kind} ${event.fault} ${one}`, fromMs, over)
        for (const one of resumed) spans.end(pauseOf(one, event.fault), fromMs, over)
        resumed = []
        break
      }
      case 'paused':
        begin(event.clocksStop ? 'suspended' : 'paused', {}, pauseOf(node, cause.fault))
        break
      case 'resumed':
        resumed.push(node)
        spans.end(pauseOf(node), fromMs, over)
        break
      case 'stopping':
        begin('signal')
        spans.end(`signal ${node}`, fromMs, over)
        break
      case 'crashed': {
        const isClean = plan.faults[cause.fault ?? -1]?.kind === 'shutdown'
        const stopped = isClean ? 'exited' : event.stopped
        begin('crashed', stopped === undefined ? {} : { stopped })
        break
      }
      case 'restarted':
        spans.end(`crashed ${node}`, fromMs, over)
        break
      case 'clock-changed':
        begin('clock', { byMs: event.byMs, driftPpm: event.driftPpm })
        spans.end(`clock ${node}`, fromMs, over)
        break
      case 'promoted':
        begin('promoted')
        spans.end(`promoted ${node}`, fromMs, over)
        break
      default:
    }
  }
  return spans.all
}
