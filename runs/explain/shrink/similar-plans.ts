/** The source of plans that are similar to a failing one. With them, `check`, `diff` and repairs tell a real change from a coincidence. */

import { faults as faultKinds, numberedNames, pickMs, pickOne, randomChoice } from '#sim'
import type { AnyFaultPlan, FactKind, FaultPlan, Moment, Stream } from '#sim'
import { given } from '../../engine/plan/defaults.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { isClient, numberOfNode } from '../../engine/plan/lock-setup.ts'
import { longestWorkMs, withEachWork } from '../../engine/plan/work.ts'
import { leaseOf } from '../../engine/run/resolve-plan.ts'
import type { Runner } from '../../engine/runner/runner.ts'
import { startsOf, withScripts, withStarts } from './starts.ts'
import { withLengths } from './simpler-faults.ts'
import { renamed } from './node-names.ts'
import { retimed } from './retimed.ts'

/** A moment so many steps or facts, and so many ms later; earlier if negative. */
const movedMoment = (at: Moment, by: number, ms = 0): Moment => {
  if (typeof at === 'number') return Math.max(0, at + ms)
  const later = ms === 0 ? at : { ...at, afterMs: Math.max(0, (at.afterMs ?? 0) + ms) }
  return 'event' in later
    ? { ...later, nth: Math.max(1, (later.nth ?? 1) + by) }
    : { ...later, step: Math.max(1, later.step + by) }
}

/** A fault whose moment and durations are so many times as long. */
export const scaledFault = (fault: AnyFaultPlan, by: number): AnyFaultPlan => {
  const { at } = fault
  return {
    ...withLengths(fault, (ms) => ms * by),
    at:
      typeof at === 'number'
        ? at * by
        : { ...at, ...(at.afterMs === undefined ? {} : { afterMs: at.afterMs * by }) },
  }
}

/** A plan whose faults, clock offsets, starts and work are so many times as long. */
export const scaledPlan = (plan: Plan, by: number): Plan => {
  const scale = (ms: number): number => Math.round(ms * by)
  const clocks = Object.entries(plan.clocks).map(
    ([node, clock]) => [node, { ...clock, offsetMs: scale(clock.offsetMs) }] as const,
  )
  const scaled = {
    ...plan,
    faults: plan.faults.map((fault) => scaledFault(fault, by)),
    clocks: Object.fromEntries(clocks),
    workload: withEachWork(plan.workload, scale),
    // Otherwise the run could end before a longer wait is long enough to count.
    horizonMs: Math.max(plan.horizonMs, scale(plan.horizonMs)),
  }
  const scripts = plan.workload.scripts?.map((jobs) =>
    jobs.map((job) => ({
      ...job,
      ...given({ atMs: job.atMs && scale(job.atMs), workMs: job.workMs && scale(job.workMs) }),
    })),
  )
  return withScripts(withStarts(scaled, startsOf(plan).map(scale)), scripts)
}

/** The factors for the lengths of faults, and for the time between two attempts. The first is as far as tuning usually moves a timeout. */
const NEIGHBOURS = [
  [0.75, 1],
  [1.1, 1],
  [0.95, 0.7],
  [1.05, 1.3],
] as const

export const NEIGHBOUR_COUNT = NEIGHBOURS.length

/** A fault that is meant to outlast the lease stays at least so many leases long. */
const BEYOND_LEASE = 1.15

/** The neighbours of a systematic run. Its seed and the start of each fault stay, because the faults would otherwise miss their requests. */
export const neighboursOf = (plan: Plan, leaseMs: number): readonly Plan[] => {
  const leastMs = (ms: number): number => (ms > BEYOND_LEASE * leaseMs ? BEYOND_LEASE * leaseMs : 0)
  return NEIGHBOURS.map(([length, polling]) => ({
    ...plan,
    workload: { ...plan.workload, retryMs: Math.ceil(plan.workload.retryMs * polling) },
    faults: plan.faults.map((fault) =>
      withLengths(fault, (ms) => Math.round(Math.max(ms * length, leastMs(ms)))),
    ),
  }))
}

/** The plan with each of so many seeds. */
export const reseeded = (plan: Plan, count: number, from = 0): readonly Plan[] =>
  Array.from({ length: count }, (_, index) => ({ ...plan, seed: from + index }))

/** Moves the faults that wait for a fact to another one of its kind. Those that wait for the same fact stay together. */
export const withAims = (plan: Plan, move: (nth: number, event: FactKind) => number): Plan => {
  const moved = new Map<string, number>()
  const faults = plan.faults.map((fault) => {
    const { at } = fault
    if (typeof at !== 'object' || !('event' in at)) return fault
    const key = `${at.node} ${at.event} ${at.nth}`
    const nth = moved.get(key) ?? Math.max(1, move(at.nth ?? 1, at.event))
    moved.set(key, nth)
    return nth === (at.nth ?? 1) ? fault : { ...fault, at: { ...at, nth } }
  })
  return { ...plan, faults }
}

/** Enough rounds that clients compete for the lock in any order of the first grants. */
const MANY_ROUNDS = 10
const EVENTS_TIMES = 4
const ROUNDS_LATER = 4
const STARTS_MS = [0, 0, 1, 2, 5] as const
const WORK_TIMES = [1, 1, 2, 4] as const
/** Work for more than this share of the lease could outlast it, which violates guarantees with every lock. */
const WORK_SHARE_MAX = 0.5
const THINK_TIMES = [1, 1, 0.5, 2] as const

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
    faults: withAims({ ...plan, faults }, (nth) => nth + rounds).faults,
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
  return faults.map((fault) => ({
    ...withLengths(fault, (length) => length * times),
    at: movedMoment(fault.at, moves, ms),
  }))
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
  runner: Runner,
  counts: { readonly near: number; readonly far: number },
): Similar => {
  const leaseMs = leaseOf(runner.algorithm, plan.parameters)
  const times = retimed(plan, runner)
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

/** Other seeds, with faults at neighbouring facts. Every other plan also moves the starts of the clients, by up to `spreadMs`. */
export function* jittered(plan: Plan, count: number, spreadMs = 2): Generator<Plan> {
  const stream = randomChoice(plan.seed).stream('moved aims')
  for (const other of reseeded(plan, count, 1)) {
    const moved = withAims(other, (nth) => nth + pickOne(stream, [0, 0, 0, 0, -1, 1]))
    const startMs = plan.workload.startMs.map((ms) =>
      other.seed % 2 === 0 ? ms : pickMs(stream, Math.max(0, ms - spreadMs), ms + spreadMs),
    )
    yield { ...moved, workload: { ...plan.workload, startMs } }
  }
}

/** An edit that adds a request adds up to four steps, or one fact. */
const STEPS = [1, -1, 2, -2, 3, -3, 4, -4]
/** After an edit of a TTL, other faults and other work count as long. */
const SCALES = [0.5, 2, 4]
/** A smallest plan only just fails, so a slightly longer lease is enough to survive it. */
const SLIGHTLY_LONGER = 1.25
const AFTER_EDIT = { seeds: 16, jittered: 64 }

const faultsNear = (fault: AnyFaultPlan): readonly AnyFaultPlan[] => {
  const { at, nth = 1 }: FaultPlan = fault
  const steps = typeof at === 'object' && 'step' in at ? STEPS : [1, -1]
  const times = [...MOVES_MS, typeof at === 'object' ? -(at.afterMs ?? 0) : 0]
  const isCounted = faultKinds[fault.kind].fields.some(({ name }) => name === 'nth')
  return [
    ...steps.map((by) => ({ ...fault, at: movedMoment(at, by) })),
    ...times.map((ms) => ({ ...fault, at: movedMoment(at, 0, ms) })),
    ...(isCounted ? MOVES.map((by) => ({ ...fault, nth: Math.max(1, nth + by) })) : []),
  ]
}

/**
 * For a plan that has stopped failing after an edit, so that no run shows where its faults hit. The most similar ones come first. Beside
 * faults, work stays shorter than the lease: longer work fails with every lease, and would say nothing about a fix.
 */
export const plansAfterEdit = (plan: Plan, leaseMs: number): readonly Plan[] => {
  const { faults, workload } = plan
  const moved = faults.flatMap((fault, index) =>
    faultsNear(fault).map((other) => ({ ...plan, faults: faults.with(index, other) })),
  )
  const scaled = SCALES.flatMap((by) => {
    const other = { ...plan, faults: faults.map((fault) => scaledFault(fault, by)) }
    const fits = faults.length === 0 || longestWorkMs(workload) * by < leaseMs
    return fits ? [other, { ...other, workload: withEachWork(workload, (ms) => ms * by) }] : other
  })
  const drawn = [...reseeded(plan, AFTER_EDIT.seeds), ...jittered(plan, AFTER_EDIT.jittered)]
  // Many moves change nothing, or only write out the default of `nth`.
  const textOf = (one: Plan) =>
    JSON.stringify(one, (name, value: unknown) =>
      name === 'nth' && value === 1 ? undefined : value,
    )
  const seen = new Set([textOf(plan)])
  const longer = scaledPlan(plan, SLIGHTLY_LONGER)
  const isShort = faults.length === 0 || longestWorkMs(longer.workload) < leaseMs
  return [...moved, ...scaled, ...drawn, ...(isShort ? [longer] : [])].filter(
    (one) => !seen.has(textOf(one)) && seen.add(textOf(one)),
  )
}
