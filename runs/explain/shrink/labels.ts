/** Equivalent plans that are easier to read: lower names, rounder seeds, no labels. */

import { DEFAULTS, isSame, omitted } from '../../engine/plan/defaults.ts'
import { groupsOf } from '../../engine/plan/lock-setup.ts'
import { isScripted } from '../../engine/plan/work.ts'
import { renamed, swapping } from './node-names.ts'
import type { Reduction } from './reduction.ts'
import { clientIndexesOf, withClientsAt } from './starts.ts'

/** Clients with higher numbers are not tried one by one. */
const NAMES_MAX = 8

/** Gives the lowest numbers to the clients that faults affect. */
export const lowerNames: Reduction = function* (plan, { algorithm }) {
  const clients = Math.min(plan.clients, NAMES_MAX)
  for (let other = 1; other < clients; other++) {
    for (let one = 0; one < other; one++)
      yield withClientsAt(plan, clientIndexesOf(plan).with(one, other).with(other, one))
  }
  for (const { nodes } of groupsOf(algorithm, plan.servers)) {
    const few = nodes.slice(0, NAMES_MAX)
    for (const [index, other] of few.entries()) {
      for (const one of few.slice(0, index)) {
        yield { ...plan, ...renamed(plan, swapping(one, other)) }
      }
    }
  }
}

/** Seeds that a person would choose. */
const ROUND_SEEDS = [0, 1, 2, 3]

/** The same steps, each also with other seeds: removing a client that is not needed may still change the random choices. */
export const underOtherSeeds = (part: Reduction): Reduction =>
  function* (plan, algorithm) {
    for (const seed of ROUND_SEEDS) {
      if (seed === plan.seed) continue
      for (const weaker of part(plan, algorithm)) yield { ...weaker, seed }
    }
  }

/**
 * The same steps on the usual network, with each round seed. A systematic run has a fixed latency, and needs short delays to arrange
 * what differing latencies bring about by themselves, such as a split vote.
 */
export const underUsualLatency = (part: Reduction): Reduction =>
  function* (plan, runner) {
    const { latencyMs } = DEFAULTS.network
    if (!isScripted(plan) || isSame(plan.network.latencyMs, latencyMs)) return
    for (const seed of ROUND_SEEDS)
      yield* part({ ...plan, seed, network: { ...plan.network, latencyMs } }, runner)
  }

/** A rounder seed, with everything else unchanged. */
export const rounderSeed: Reduction = function* (plan) {
  for (const seed of ROUND_SEEDS) yield { ...plan, seed }
}

/** Omits fields that do not affect the run: where the plan came from. */
export const noLabels: Reduction = function* (plan) {
  if (plan.scenario !== undefined) yield omitted(plan, 'scenario')
  if (plan.sequence !== undefined) yield omitted(plan, 'sequence')
  if (plan.drawn) yield { ...plan, drawn: false }
}
