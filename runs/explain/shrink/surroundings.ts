/** Weaker surroundings: exact clocks, default settings and network, usual work. */

import type { AnyFaultPlan } from '#sim'
import type { Plan } from '../../engine/plan/plan.ts'
import { DEFAULTS, omitted, withReaders } from '../../engine/plan/defaults.ts'
import { whyNoFencing } from '../../engine/plan/fencing.ts'
import { parametersOf } from '../../engine/plan/resolve.ts'
import { settingsIn, withoutSettings } from '../../engine/plan/workload-settings.ts'
import { wrongClocksOf } from '../../engine/plan/wrong-clocks.ts'
import { withLengths } from './simpler-faults.ts'
import { rounderAbove, simplerNumbers } from './simpler-numbers.ts'
import { replaced } from './reduction.ts'
import type { Reduction } from './reduction.ts'

/** More exact clocks: all, one, or one property of one. */
export const exacterClocks: Reduction = function* (plan) {
  const { clocks } = plan
  const nodes = Object.keys(clocks)
  if (nodes.length > 1) yield { ...plan, clocks: {} }
  for (const node of nodes) yield { ...plan, clocks: omitted(clocks, node) }
  for (const [node, clock] of Object.entries(clocks)) {
    for (const name of ['offsetMs', 'driftPpm'] as const) {
      for (const smaller of simplerNumbers(clock[name])) {
        const exacter = { ...plan, clocks: { ...clocks, [node]: { ...clock, [name]: smaller } } }
        if (wrongClocksOf(exacter).includes(node)) yield exacter
      }
    }
  }
}

/** Resets settings of the lock, its services and the store to their defaults. */
export const fewerSettings: Reduction = function* (plan, { algorithm }) {
  const { parameters, services, store } = plan
  const names = Object.keys(parameters)
  const fewer = [
    ...(names.length > 1 ? [{}] : []),
    ...names.map((name) => omitted(parameters, name)),
  ]
  for (const left of fewer) {
    // Without the parameter that turns tokens on, a store that checks them cannot be used.
    const canRun =
      whyNoFencing(algorithm, parametersOf(algorithm, left), store.fencing) === undefined
    if (canRun) yield { ...plan, parameters: left }
  }
  if (store.fencing !== undefined) yield { ...plan, store: {} }
  for (const [service, options] of Object.entries(services)) {
    yield { ...plan, services: omitted(services, service) }
    for (const name of Object.keys(options)) {
      yield { ...plan, services: { ...services, [service]: omitted(options, name) } }
    }
  }
  if (plan.horizonMs !== DEFAULTS.horizonMs) yield { ...plan, horizonMs: DEFAULTS.horizonMs }
}

/** The default limit of events, where drawn plans have a low one. Comes late, because it makes every further try longer. */
export const usualBudget: Reduction = function* (plan) {
  if (plan.eventsMax !== DEFAULTS.eventsMax) yield { ...plan, eventsMax: DEFAULTS.eventsMax }
}

const withLatency = (plan: Plan, latencyMs: Plan['network']['latencyMs']): Plan => ({
  ...plan,
  network: { ...plan.network, latencyMs },
})

/** The default network, or a calmer one. */
export const calmerNetwork: Reduction = function* (plan) {
  const { latencyMs, keepaliveMs } = plan.network
  const byDefault = DEFAULTS.network
  yield withLatency(plan, byDefault.latencyMs)
  const { minMs, maxMs } = latencyMs
  // The only rounder latency of a fast network is 0, which no network has.
  if (maxMs < byDefault.latencyMs.minMs) return
  for (const smaller of simplerNumbers(maxMs, { least: Math.ceil(minMs) })) {
    yield withLatency(plan, { minMs, maxMs: smaller })
  }
  for (const smaller of simplerNumbers(minMs)) {
    if (smaller <= maxMs) yield withLatency(plan, { minMs: smaller, maxMs })
  }
  if (keepaliveMs !== byDefault.keepaliveMs) {
    yield { ...plan, network: { ...plan.network, keepaliveMs: byDefault.keepaliveMs } }
  }
}

/** Clients retry at least this slowly for the sake of a rounder number. Faster retries make a longer story, not a simpler one. */
const RETRY_LEAST_MS = 50

const withWork = (plan: Plan, work: Partial<Plan['workload']>): Plan => ({
  ...plan,
  workload: { ...plan.workload, ...work },
})

/** How many longer durations of faults are tried with the usual work. */
const LONGER_COUNT = 3

const prolonged = (fault: AnyFaultPlan, by: number): AnyFaultPlan =>
  withLengths(fault, (ms) => rounderAbove(ms, LONGER_COUNT)[by] ?? ms)

/** The usual work and network, even if faults must last longer for that: it makes the plan shorter. */
export const usualForLonger: Reduction = function* (plan) {
  for (let by = 0; by < LONGER_COUNT; by++) {
    const longer = { ...plan, faults: plan.faults.map((fault) => prolonged(fault, by)) }
    yield withWork(longer, DEFAULTS.workload)
    for (const name of Object.keys(DEFAULTS.workload) as (keyof Plan['workload'])[]) {
      yield withWork(longer, { [name]: DEFAULTS.workload[name] })
    }
    yield withLatency(longer, DEFAULTS.network.latencyMs)
  }
}

/** Clients that do the usual work, at rounder times. */
export const plainerWork: Reduction = function* (plan) {
  const { workload } = plan
  const { careful, clientsPerProcess, nested, startMs } = workload
  yield { ...plan, workload: DEFAULTS.workload }
  if (settingsIn(workload)) {
    yield withWork(plan, { ...DEFAULTS.workload, ...settingsIn(workload) })
    yield withoutSettings(plan)
  }
  if (careful) yield withWork(plan, { careful: false })
  if (workload.readers !== undefined) yield withReaders(plan, [])
  if (nested) yield withWork(plan, { nested: false })
  if (clientsPerProcess > 1) yield withWork(plan, { clientsPerProcess: 1 })
  for (const name of ['workMs', 'thinkMs', 'retryMs', 'storeTimeoutMs'] as const) {
    const least = name === 'retryMs' ? Math.min(RETRY_LEAST_MS, workload[name]) : 0
    for (const smaller of simplerNumbers(workload[name], {
      simplest: DEFAULTS.workload[name],
      least,
    })) {
      // Longer work could outlast the lease, and then no fault would be needed.
      if (name === 'workMs' && smaller > Math.max(workload.workMs, DEFAULTS.workload.workMs))
        continue
      yield withWork(plan, { [name]: smaller })
    }
  }
  yield withWork(plan, { startMs: [0] })
  const earliestMs = Math.min(...startMs)
  yield withWork(plan, { startMs: startMs.map((ms) => ms - earliestMs) })
  for (const index of startMs.keys()) {
    if (index > 0) yield withWork(plan, { startMs: startMs.slice(0, index) })
  }
  for (const [index, ms] of startMs.entries()) {
    for (const smaller of simplerNumbers(ms)) {
      yield withWork(plan, { startMs: replaced(startMs, index, smaller) })
    }
  }
}
