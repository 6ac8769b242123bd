/** Changes of a plan by hand. Each returns a new plan, which stays valid. */

import type { PlanInput } from '../../../engine/plan/plan.ts'
import type { FaultDrag } from '../chart/fault-handles.tsx'

export type Fault = NonNullable<PlanInput['faults']>[number]
/** The moment at which a fault begins: a time, or an event with a delay. */
export type At = Fault['at']

/** The longest time that a control can set: 11 days. */
const TIME_MAX_MS = 1e9

/** Simulated times are multiples of 1/8 ms. */
export const toTick = (ms: number): number =>
  Number.isFinite(ms) ? Math.min(TIME_MAX_MS, Math.max(0, Math.round(ms * 8) / 8)) : 0

const SHORTEST_MS = 1 / 8

const withFault = (plan: PlanInput, index: number, change: (fault: Fault) => Fault): PlanInput => ({
  ...plan,
  faults: (plan.faults ?? []).map((fault, at) => (at === index ? change(fault) : fault)),
})

/** The delay after the event of a moment, or the time itself. */
export const delayOf = (at: At): number => (typeof at === 'number' ? at : (at.afterMs ?? 0))

/** The same moment with another time or delay. */
export const delayedTo = (at: At, ms: number): At => {
  const delayMs = toTick(ms)
  if (typeof at === 'number') return delayMs
  const { afterMs: _before, ...event } = at
  return delayMs === 0 ? event : { ...event, afterMs: delayMs }
}

/** Sets when a fault begins. */
export const withMoment = (plan: PlanInput, index: number, at: At): PlanInput =>
  withFault(plan, index, (fault) => ({ ...fault, at }))

/** The fields of faults that are a number of ms. */
export type MsField = 'forMs' | 'byMs' | 'jumpMs' | 'graceMs' | 'restartMs'

/** Sets one of them. Only a clock can jump back. */
export const withField = (plan: PlanInput, index: number, name: MsField, ms: number): PlanInput =>
  withFault(plan, index, (fault) => ({
    ...fault,
    [name]:
      name === 'jumpMs' ? Math.sign(ms) * toTick(Math.abs(ms)) : Math.max(SHORTEST_MS, toTick(ms)),
  }))

/** Sets how long a fault lasts. */
export const withLength = (plan: PlanInput, index: number, forMs: number): PlanInput =>
  withField(plan, index, 'forMs', forMs)

/** The same drag by a round amount, so that the plan stays readable: a long one by a multiple of 10 ms. */
export const roundedDrag = (drag: FaultDrag): FaultDrag => {
  const byMs = drag.toMs - drag.fromMs
  const step = [10, 1].find((one) => Math.abs(byMs) >= 10 * one)
  return step === undefined ? drag : { ...drag, toMs: drag.fromMs + Math.round(byMs / step) * step }
}

/** Moves a fault, or changes its length, as one of its ends was dragged. */
export const draggedFault = (
  plan: PlanInput,
  { fault: index, edge, fromMs, toMs }: Omit<FaultDrag, 'isOver'>,
): PlanInput => {
  const fault = plan.faults?.[index]
  const byMs = Math.round((toMs - fromMs) * 8) / 8
  if (fault === undefined || byMs === 0 || !Number.isFinite(byMs)) return plan
  if (edge === 'start')
    return withMoment(plan, index, delayedTo(fault.at, delayOf(fault.at) + byMs))
  const { forMs, restartMs } = fault as Partial<Record<MsField, number>>
  if (restartMs !== undefined) return withField(plan, index, 'restartMs', restartMs + byMs)
  return forMs === undefined ? plan : withLength(plan, index, forMs + byMs)
}

export const withAddedFault = (plan: PlanInput, fault: Fault): PlanInput => ({
  ...plan,
  faults: [...(plan.faults ?? []), fault],
})

export const withoutFault = (plan: PlanInput, index: number): PlanInput => ({
  ...plan,
  faults: (plan.faults ?? []).filter((_fault, at) => at !== index),
})

/** Sets parameters of the lock. */
export const withSettings = (
  plan: PlanInput,
  parameters: NonNullable<PlanInput['parameters']>,
): PlanInput => ({ ...plan, parameters: { ...plan.parameters, ...parameters } })

/** Sets whether the store checks fencing tokens. Reads count too: otherwise an old holder may write between a read and a write. */
export const withFencing = (plan: PlanInput, isOn: boolean): PlanInput => ({
  ...plan,
  store: { ...plan.store, fencing: isOn ? 'all' : 'off' },
})

/** Lets the store check fencing tokens, with the parameters that the lock needs to give them. */
export const withTokensChecked = (
  plan: PlanInput,
  needed: NonNullable<PlanInput['parameters']>,
): PlanInput => withFencing(withSettings(plan, needed), true)

/** Sets whether clients check their lease before they write. */
export const withCareful = (plan: PlanInput, careful: boolean): PlanInput => ({
  ...plan,
  workload: { ...plan.workload, careful },
})

/** Clients have at least so many due times, and a run lasts for so long after the last one. */
const DUE_TIMES_MIN = 3
const AFTER_DUE_MS = 180_000

/** Sets the time between two due times; undefined lets clients ask all the time. */
export const withPeriod = (plan: PlanInput, ms: number | undefined): PlanInput => {
  const { due, ...workload } = plan.workload ?? {}
  if (ms === undefined) return { ...plan, workload }
  const everyMs = Math.max(1, Math.round(toTick(ms)))
  const rounds = Math.max(plan.rounds ?? 1, DUE_TIMES_MIN)
  return {
    ...plan,
    rounds,
    workload: { ...workload, due: { ...due, everyMs } },
    horizonMs: (rounds + 1) * everyMs + AFTER_DUE_MS,
  }
}
