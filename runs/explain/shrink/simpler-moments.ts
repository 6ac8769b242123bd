/** Simpler moments: says when a fault begins by what a client does, not by a number. */

import type { AnyFaultPlan, FaultPlan, Moment } from '#sim'
import { omitted } from '../../engine/plan/defaults.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import type { Runner } from '../../engine/runner/runner.ts'
import { landmarksOf } from './landmarks.ts'
import type { Landmark, Landmarks } from './landmarks.ts'
import { simplerNumbers } from './simpler-numbers.ts'
import { replaced } from './reduction.ts'
import type { Reduction } from './reduction.ts'

const momentAt = ({ node, event, nth }: Landmark): Exclude<Moment, number> =>
  nth === 1 ? { node, event } : { node, event, nth }

/** The true time of a moment; undefined if it was never reached. */
const timeOf = (at: Moment, fault: number, { facts, beganAtMs }: Landmarks): number | undefined => {
  if (typeof at === 'number') return at
  if ('step' in at) return beganAtMs.get(fault)
  const aimed = facts.find(
    ({ node, event, nth }) => node === at.node && event === at.event && nth === (at.nth ?? 1),
  )
  return aimed === undefined ? undefined : aimed.atMs + (at.afterMs ?? 0)
}

/** How many facts before and after a moment are tried instead, for each of two groups. */
const NEAR = 2

/** The facts nearest to a time: first those of the affected node, then those of any node. */
const nearest = (
  facts: readonly Landmark[],
  atMs: number,
  affected: string | undefined,
): readonly Landmark[] => {
  const around = (those: readonly Landmark[]): readonly Landmark[] => [
    ...those
      .filter((one) => one.atMs <= atMs)
      .slice(-NEAR)
      .reverse(),
    ...those.filter((one) => one.atMs > atMs).slice(0, NEAR),
  ]
  return [...around(facts.filter(({ node }) => node === affected)), ...around(facts)]
}

/** Other moments for a fault, the simplest first. */
function* otherMoments(
  at: Moment,
  index: number,
  affected: string | undefined,
  landmarks: Landmarks,
): Generator<Moment, void, void> {
  yield 0
  if (typeof at === 'object') {
    const onTheSpot = omitted(at, 'afterMs')
    yield onTheSpot
    if ('event' in at) {
      for (const nth of simplerNumbers(at.nth ?? 1, { least: 1 })) {
        yield nth === 1 ? omitted(onTheSpot as typeof at, 'nth') : { ...onTheSpot, nth }
      }
    }
  }
  const atMs = timeOf(at, index, landmarks)
  if (atMs !== undefined) {
    const near = nearest(landmarks.facts, atMs, affected)
    for (const landmark of near) yield momentAt(landmark)
    for (const landmark of near) {
      if (landmark.atMs <= atMs) yield { ...momentAt(landmark), afterMs: atMs - landmark.atMs }
    }
  }
  if (typeof at === 'number') yield* simplerNumbers(at)
  else {
    for (const afterMs of simplerNumbers(at.afterMs ?? 0)) yield { ...at, afterMs }
    if ('event' in at && at.nth !== undefined) {
      for (const nth of simplerNumbers(at.nth, { least: 1 })) yield { ...at, nth }
    }
    if ('step' in at) {
      for (const step of simplerNumbers(at.step, { least: 1 })) yield { ...at, step }
    }
  }
}

const withMoment = (plan: Plan, index: number, at: Moment): Plan => ({
  ...plan,
  faults: replaced(plan.faults, index, { ...(plan.faults[index] as AnyFaultPlan), at }),
})

/** Simpler moments: the very beginning, an action of a client, a rounder delay after it, a rounder time. */
export const simplerMoments: Reduction = function* (plan, runner) {
  const faults: readonly FaultPlan[] = plan.faults
  let landmarks: Landmarks | undefined
  for (const [index, { at: now, node }] of faults.entries()) {
    if (now === 0) continue
    landmarks ??= landmarksOf(plan, runner)
    for (const at of otherMoments(now, index, node, landmarks)) {
      if (typeof at !== 'number' || at > landmarks.readyMs) yield withMoment(plan, index, at)
    }
  }
}

/**
 * The plan with times instead of moments at this node, so that its faults remain when the node is removed; undefined if
 * no fault of another node uses such a moment.
 */
export const momentsSpelledOut = (plan: Plan, runner: Runner, node: string): Plan | undefined => {
  let spelledOut: Plan | undefined
  let landmarks: Landmarks | undefined
  for (const [index, { at }] of plan.faults.entries()) {
    if (typeof at !== 'object' || at.node !== node) continue
    const atMs = timeOf(at, index, (landmarks ??= landmarksOf(plan, runner)))
    if (atMs !== undefined) spelledOut = withMoment(spelledOut ?? plan, index, atMs)
  }
  return spelledOut
}
