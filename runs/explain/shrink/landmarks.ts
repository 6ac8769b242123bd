/** The facts of a run at which a fault could begin. */

import { SimulationError } from '#sim'
import type { FactEvent, FactKind } from '#sim'
import { isClient } from '../../engine/plan/lock-setup.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import type { Runner } from '../../engine/runner/runner.ts'

/** Facts that describe a moment clearly. */
const TELLING: readonly FactKind[] = [
  'acquiring',
  'granted',
  'read-returned',
  'reentering',
  'leaving-inner',
  'write-sent',
  'releasing',
  'transaction-began',
  'voted',
  'pre-committed',
  'decided',
  'job-asks',
]

/** A fact of a run, as a moment for faults. */
export interface Landmark {
  readonly atMs: number
  readonly node: string
  readonly event: FactKind
  readonly nth: number
}

/** The facts of a run that can be used as moments. */
export interface Landmarks {
  readonly facts: readonly Landmark[]
  /** When each fault took effect, by its index. */
  readonly beganAtMs: ReadonlyMap<number, number>
  /** When the `setup` of an operation ended. No fault is moved before that. */
  readonly readyMs: number
}

/** Longer stories are not searched for moments. */
const LANDMARKS_MAX = 2_000

const landmarksIn = (events: readonly FactEvent[]): Landmarks => {
  const facts: Landmark[] = []
  const beganAtMs = new Map<number, number>()
  const counts = new Map<string, number>()
  for (const event of events) {
    if (event.kind === 'fault-began') beganAtMs.set(event.fault, event.atMs)
    if (!TELLING.includes(event.kind) || facts.length >= LANDMARKS_MAX) continue
    if (event.kind === 'job-asks' && !isClient(event.node)) continue
    const key = `${event.node} ${event.kind}`
    const nth = (counts.get(key) ?? 0) + 1
    counts.set(key, nth)
    facts.push({ atMs: event.atMs, node: event.node, event: event.kind, nth })
  }
  const readyMs = events.find(({ kind }) => kind === 'data-prepared')?.atMs ?? -Infinity
  return { facts, beganAtMs, readyMs }
}

const factsOf = (plan: Plan, runner: Runner): readonly FactEvent[] => {
  try {
    return runner.run(plan, 'facts', { checkers: [] }).facts
  } catch (error) {
    if (error instanceof SimulationError) return []
    throw error
  }
}

/** The landmarks of a plan; none if the lock's own code fails on it. */
export const landmarksOf = (plan: Plan, runner: Runner): Landmarks =>
  landmarksIn(factsOf(plan, runner))
