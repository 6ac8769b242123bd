/** Plans similar to a counterexample: the same faults slightly earlier or later, longer or shorter, or with another seed. */

import { faults } from '#sim'
import type { AnyFaultPlan, FaultPlan } from '#sim'
import type { Plan } from '../../engine/plan/plan.ts'
import { longestWorkMs, withEachWork } from '../../engine/plan/work.ts'
import { withLengths } from './simpler-faults.ts'

const SEEDS = 16
/** How far moments that count steps are moved. An edit that adds a request adds about as many steps. */
const STEPS_MOVED = 4
/** How far moments in time are moved: by about a message, a few messages, a wait. */
const MOVES_MS = [1, 10, 100]
/** Factors for durations. After an edit of a TTL, other faults and other work count as long. */
const SCALES = [0.5, 2, 4]

type At = AnyFaultPlan['at']

const apart = (value: number, distances: readonly number[], least: number): readonly number[] =>
  distances
    .flatMap((distance) => [value + distance, value - distance])
    .filter((moved) => moved >= least)

/** The previous fact and the next one, because an edit may have removed or added one. */
const factsNear = (at: At): readonly At[] =>
  typeof at === 'object' && 'event' in at
    ? apart(at.nth ?? 1, [1], 1).map((nth) => ({ ...at, nth }))
    : []

const momentsNear = (at: At): readonly At[] => {
  if (typeof at === 'number') return apart(at, MOVES_MS, 0)
  const later = [
    ...apart(at.afterMs ?? 0, MOVES_MS, 0),
    ...(at.afterMs === undefined ? [] : [0]),
  ].map((afterMs) => ({ ...at, afterMs }))
  if ('step' in at) {
    const distances = Array.from({ length: STEPS_MOVED }, (_step, index) => index + 1)
    return [...apart(at.step, distances, 1).map((step) => ({ ...at, step })), ...later]
  }
  return [...factsNear(at), ...later]
}

const faultsNear = (fault: AnyFaultPlan): readonly AnyFaultPlan[] => {
  const { nth = 1 }: FaultPlan = fault
  const isCounted = faults[fault.kind].fields.some(({ name }) => name === 'nth')
  return [
    ...momentsNear(fault.at).map((at) => ({ ...fault, at })),
    ...(isCounted ? apart(nth, [1, 2], 1).map((moved) => ({ ...fault, nth: moved })) : []),
  ]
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

function* underOtherSeeds(plan: Plan, own: number): Generator<Plan, void, void> {
  for (let seed = 0; seed < SEEDS; seed++) if (seed !== own) yield { ...plan, seed }
}

/**
 * All plans that are similar to this one, the most similar kind first. If the plan has faults, work stays shorter than
 * the lease: longer work violates guarantees with every lease, and would say nothing about a fix.
 */
export function* nearby(plan: Plan, leaseMs: number): Generator<Plan, void, void> {
  const withFault = (index: number, fault: AnyFaultPlan): Plan => ({
    ...plan,
    faults: plan.faults.with(index, fault),
  })
  for (const [index, fault] of plan.faults.entries()) {
    for (const moved of faultsNear(fault)) yield withFault(index, moved)
  }
  for (const by of SCALES) {
    const scaled = { ...plan, faults: plan.faults.map((fault) => scaledFault(fault, by)) }
    const isBlamed = plan.faults.length === 0
    if (!isBlamed) yield scaled
    const workMs = longestWorkMs(plan.workload)
    if (workMs > 0 && (isBlamed || workMs * by < leaseMs)) {
      yield { ...scaled, workload: withEachWork(plan.workload, (ms) => ms * by) }
    }
  }
  yield* underOtherSeeds(plan, plan.seed)
  for (const [index, fault] of plan.faults.entries()) {
    for (const at of factsNear(fault.at)) {
      yield* underOtherSeeds(withFault(index, { ...fault, at }), plan.seed)
    }
  }
}
