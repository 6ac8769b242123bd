/** Plans that are similar to a failing one, to tell a repair, or a difference between two versions of a lock, from a coincidence. */

import type { AnyAlgorithm } from '#algorithms'
import { CLIENT_AIMS, faults as faultKinds, numberedNames, pickOne, randomChoice } from '#sim'
import type { AnyFaultPlan, FactKind, Moment, Stream, TraceEvent } from '#sim'
import { DEFAULTS } from '../../engine/plan/defaults.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { isClient, numberOfNode } from '../../engine/plan/lock-setup.ts'
import { withEachWork } from '../../engine/plan/work.ts'
import { leaseOf } from '../../engine/run/resolve-plan.ts'
import { run } from '../../engine/run/run-plan.ts'
import { startsOf, withStarts } from './starts.ts'
import { withLengths } from './simpler-faults.ts'
import { renamed } from './node-names.ts'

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
  private readonly events: TraceEvent[] = []
  /** The position of the event at which each fault took effect. */
  private readonly effects = new Map<number, number>()

  constructor(plan: Plan, algorithm: AnyAlgorithm) {
    const record = (event: TraceEvent): void => {
      if (event.kind === 'fault-began') this.effects.set(event.fault, this.events.length)
      this.events.push(event)
    }
    run(plan, { algorithm, checkers: [], record, lines: 'none' })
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
const retimed = (plan: Plan, algorithm: AnyAlgorithm): readonly Plan[] => {
  const delayed = later(plan, LEAD_MS)
  const course = new Course(delayed, algorithm)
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

/** With many rounds, other clients still want the lock, whoever had it first. */
const MANY_ROUNDS = 10
const EVENTS_TIMES = 4
const ROUNDS_LATER = 4
const STARTS_MS = [0, 0, 1, 2, 5] as const
const WORK_TIMES = [1, 1, 2, 4] as const
/** Work for more than this share of the lease could outlast it, which violates guarantees with every lock. */
const WORK_SHARE_MAX = 0.5
const THINK_TIMES = [1, 1, 0.5, 2] as const

const inLaterRound = (at: Moment, rounds: number): Moment =>
  typeof at === 'object' && 'event' in at ? { ...at, nth: (at.nth ?? 1) + rounds } : at

/** Other clients, rounds, starts, work and random choices. The faults still meet the clients at the same action. */
const varied = (stream: Stream, plan: Plan, leaseMs: number): Plan => {
  const { clients, workload } = plan
  const names = numberedNames('client', clients)
  const turn = stream.pick(clients)
  const { faults, clocks } = renamed(plan, (name) =>
    isClient(name) ? names[(numberOfNode(name) - 1 + turn) % clients] : name,
  )
  const isLong = stream.pick(2) === 0
  const rounds = isLong ? stream.pick(ROUNDS_LATER) : 0
  const times = pickOne(stream, WORK_TIMES)
  const longer = withEachWork(workload, (ms) =>
    ms * times > WORK_SHARE_MAX * leaseMs ? ms : ms * times,
  )
  const thinkMs = workload.thinkMs * pickOne(stream, THINK_TIMES)
  const starts = startsOf(plan).map((ms) => ms + pickOne(stream, STARTS_MS))
  return {
    ...withStarts({ ...plan, workload: { ...longer, thinkMs } }, starts),
    seed: stream.pick(2 ** 31),
    ...(isLong
      ? {
          rounds: Math.max(plan.rounds, MANY_ROUNDS),
          eventsMax: plan.eventsMax * EVENTS_TIMES,
        }
      : {}),
    clocks,
    faults: faults.map((fault) => ({ ...fault, at: inLaterRound(fault.at, rounds) })),
  }
}

const MOVES = [0, 0, 0, 1, -1, 2, -2] as const
const MOVES_MS = [0, 0, 0, 1, -1, 10, -10, 100, -100] as const
const LENGTHS = [1, 1, 0.8, 1.25] as const

/** Faults that meet the clients at another action, and last longer or shorter. All move together, so that they still add up. */
const displaced = (stream: Stream, faults: Plan['faults']): Plan['faults'] => {
  const [moves, ms, times] = [MOVES, MOVES_MS, LENGTHS].map((values) =>
    pickOne(stream, values),
  ) as [number, number, number]
  return faults.map((fault) => {
    const scaled = withLengths(fault, (length) => length * times)
    const { at } = fault
    if (typeof at === 'number') return { ...scaled, at: Math.max(0, at + ms) }
    const afterMs = Math.max(0, (at.afterMs ?? 0) + ms)
    return {
      ...scaled,
      at:
        'event' in at
          ? { ...at, afterMs, nth: Math.max(1, (at.nth ?? 1) + moves) }
          : { ...at, afterMs, step: Math.max(1, at.step + moves) },
    }
  })
}

/** Plans that are similar to one on which this lock fails. */
export interface Similar {
  /** The same faults at the same actions of clients. */
  readonly near: readonly Plan[]
  /** Those of them that also differ in the clients, the work and the random choices. */
  readonly varied: readonly Plan[]
  /** The same faults at other moments. */
  readonly far: readonly Plan[]
}

/** Draws similar plans. Their number does not affect the first ones. */
export const similarPlans = (
  plan: Plan,
  algorithm: AnyAlgorithm,
  counts: { readonly near: number; readonly far: number },
): Similar => {
  const leaseMs = leaseOf(algorithm, plan.parameters)
  const times = retimed(plan, algorithm)
  const timed = (number: number): Plan => times[number % times.length] as Plan
  const near = Array.from({ length: counts.near }, (_, number) =>
    // The first ones differ only in the moments.
    number < times.length
      ? timed(number)
      : varied(randomChoice(number).stream('near'), timed(number), leaseMs),
  )
  const far = Array.from({ length: counts.far }, (_, number) => {
    const stream = randomChoice(number).stream('far')
    const other = varied(stream, timed(number), leaseMs)
    return { ...other, faults: displaced(stream, other.faults) }
  })
  return { near, varied: near.slice(times.length), far }
}
