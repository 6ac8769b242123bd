/** The faults of a run as one holder feels them: when it was late, cut off from the servers, or misled by a clock. */

import { faults as faultKinds } from '#sim'
import type { AnyFaultPlan, FactEvent, HoldUp } from '#sim'
import { isClient, numberOfNode, STORE } from '../plan/lock-setup.ts'
import type { Plan } from '../plan/plan.ts'

/** A fault that took effect, and its times. */
export interface FaultSpan extends HoldUp {
  readonly fault: AnyFaultPlan
  readonly fromMs: number
  readonly toMs: number
}

/** The faults that took effect. */
export const faultSpansOf = (
  { faults }: Plan,
  facts: readonly FactEvent[],
): readonly FaultSpan[] => {
  const spans = new Map<number, FaultSpan>()
  for (const event of facts) {
    if (event.kind !== 'fault-began' && event.kind !== 'fault-ended') continue
    const { atMs, fault: index } = event
    const fault = faults[index] as AnyFaultPlan
    const holdUp = faultKinds[fault.kind].holdsUp(fault)
    const toMs = atMs + (holdUp.overAfterMs ?? Infinity)
    const begun = spans.get(index) ?? { ...holdUp, fault, fromMs: atMs, toMs }
    spans.set(index, event.kind === 'fault-ended' ? { ...begun, toMs: atMs } : begun)
  }
  return [...spans.values()]
}

/** What a fault does to a holder, the most direct first. */
export const HINDRANCES = ['paused', 'cut-off', 'failover', 'delayed', 'clock'] as const

type Hindrance = (typeof HINDRANCES)[number]

/** Clients of one process share its machine and its connections. */
export const processOf = ({ workload }: Plan, client: string): number =>
  Math.ceil(numberOfNode(client) / workload.clientsPerProcess)

/** What a fault does to this client; undefined if it affects only others. */
const hindranceOf = (plan: Plan, span: FaultSpan, client: string): Hindrance | undefined => {
  const { fault, what } = span
  if (what === 'nothing') return undefined
  if (what === 'clock') return 'clock'
  if (what === 'leader') return 'failover'
  const nodes = faultKinds[fault.kind].nodes(fault)
  const processes = nodes.filter(isClient).map((node) => processOf(plan, node))
  if (processes.length > 0 && !processes.includes(processOf(plan, client))) return undefined
  if (nodes.every(isClient) && nodes.length > 1) return undefined
  if (nodes.every(isClient) && what === 'process') return 'paused'
  return nodes.every((node) => isClient(node) || node === STORE) ? 'delayed' : 'cut-off'
}

/** A fault that hindered a client. */
export interface Hindered extends FaultSpan {
  readonly how: Hindrance
}

/** The faults that hindered a client between two times. */
export const hindrancesOf = (
  { plan, spans }: { readonly plan: Plan; readonly spans: readonly FaultSpan[] },
  client: string,
  fromMs: number,
  toMs: number,
): readonly Hindered[] =>
  spans.flatMap((span) => {
    const how = hindranceOf(plan, span, client)
    return how !== undefined && span.fromMs <= toMs && span.toMs >= fromMs ? [{ ...span, how }] : []
  })

/** A delay of this length lets another client act first, and is too short for any timeout. */
export const RACE_MS = 40

/** Whether a fault only makes things late. */
export const isDelay = (fault: AnyFaultPlan): boolean =>
  ['pause', 'stall', 'lag'].includes(fault.kind) ||
  (fault.kind === 'message' && fault.action === 'delay')

/** Whether a fault ends the process of a server. */
export const isServerCrash = (fault: AnyFaultPlan): boolean =>
  fault.kind === 'shutdown' || (fault.kind === 'crash' && !isClient(fault.node))

/** Whether a fault leaves every connection as it is, or closes it at both ends. */
export const leavesNoDeadConnection = (fault: AnyFaultPlan): boolean =>
  isDelay(fault) || fault.kind === 'refuse'
