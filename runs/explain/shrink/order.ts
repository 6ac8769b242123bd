/** The order of plans by simplicity. Every descending chain is finite, so shrinking ends. */

import type { AnyAlgorithm } from '#algorithms'
import { faults } from '#sim'
import type { AnyFaultPlan, Moment } from '#sim'
import { groupsOf, numberOfNode } from '../../engine/plan/lock-setup.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { DEFAULTS, isSame } from '../../engine/plan/defaults.ts'
import type { FaultFields } from './simpler-faults.ts'
import { isLess, rankOfNumber } from './simpler-numbers.ts'
import { scriptsToShrink } from './starts.ts'

const rankOfMoment = (at: Moment): readonly number[] => {
  if (at === 0) return [0, 0, 0, 0, 0, 0, 0, 0]
  if (typeof at === 'number') return [3, 0, 0, 0, ...rankOfNumber(at)]
  const later = at.afterMs === undefined ? 0 : 1
  const form = 'step' in at ? 4 + later : 1 + later
  const nth = 'step' in at ? at.step : (at.nth ?? 1)
  const said = 'nth' in at && at.nth !== undefined ? 1 : 0
  return [form, nth, said, numberOfNode(at.node), ...rankOfNumber(at.afterMs ?? 0)]
}

/** A kind that may replace another comes before it. */
const KINDS = Object.keys(faults)

const nodesOf = (fault: AnyFaultPlan): readonly string[] => faults[fault.kind].nodes(fault)

const sumOf = (numbers: readonly number[]): number =>
  numbers.reduce((sum, number) => sum + number, 0)

/** The list has the same length for all faults of a kind, and begins with the kind. */
const rankOfFault = (fault: AnyFaultPlan): readonly number[] => {
  const { fields } = faults[fault.kind]
  const valueOf = (name: string): unknown => (fault as FaultFields)[name]
  return [
    KINDS.indexOf(fault.kind),
    fields.filter(({ name }) => valueOf(name) !== undefined).length,
    nodesOf(fault).length,
    ...rankOfMoment(fault.at),
    ...fields.flatMap(({ name, form }) =>
      form.type === 'number' ? rankOfNumber((valueOf(name) as number | undefined) ?? 0) : [],
    ),
  ]
}

/** The number of fields of workload and network that differ from their defaults. */
const countUnusual = ({ workload, network }: Plan): number =>
  [
    ...Object.entries(workload).map(([name, value]) => [
      value,
      DEFAULTS.workload[name as keyof Plan['workload']],
    ]),
    [network.latencyMs, DEFAULTS.network.latencyMs],
    [network.keepaliveMs, DEFAULTS.network.keepaliveMs],
  ].filter(([value, byDefault]) => !isSame(value, byDefault)).length

const rankOfWorkload = ({ workload }: Plan): readonly number[] => {
  const { startMs, careful, nested, roundsWorkMs = [] } = workload
  const byDefault = DEFAULTS.workload
  return [
    roundsWorkMs.length,
    ...roundsWorkMs.flatMap((ms) => rankOfNumber(ms, byDefault.workMs)),
    Number(careful),
    Number(nested),
    ...(['workMs', 'thinkMs', 'retryMs', 'storeTimeoutMs'] as const).flatMap((name) =>
      rankOfNumber(workload[name], byDefault[name]),
    ),
    startMs.length,
    ...startMs.flatMap((ms) => rankOfNumber(ms)),
  ]
}

const rankOfNetwork = ({ network }: Plan): readonly number[] => {
  const { latencyMs, keepaliveMs } = network
  const byDefault = DEFAULTS.network
  const { minMs, maxMs } = latencyMs
  const isDefault = minMs === byDefault.latencyMs.minMs && maxMs === byDefault.latencyMs.maxMs
  return [
    ...(isDefault
      ? [0, 0, 0, 0, 0, 0, 0, 0, 0]
      : [1, ...rankOfNumber(maxMs), ...rankOfNumber(minMs)]),
    keepaliveMs === byDefault.keepaliveMs ? 0 : 1,
  ]
}

type Rank = (plan: Plan, algorithm: AnyAlgorithm) => readonly number[]

/**
 * How simple a plan is: lists of numbers, the most important first. The length of each list depends only on the numbers
 * before it (faults are counted before they are described). Each number is whole and not negative, or replaced by one
 * that is. So no chain of ever simpler plans is endless.
 */
const RANKS: readonly Rank[] = [
  ({ faults: { length }, clients, rounds }) => [length, clients, rounds],
  (plan, algorithm) => {
    const { clocks, services, parameters, store, horizonMs, eventsMax } = plan
    return [
      sumOf(groupsOf(algorithm, plan.servers).map(({ nodes }) => nodes.length)),
      plan.servers === undefined ? 0 : 1,
      [plan.scenario, plan.sequence].filter((label) => label !== undefined).length,
      Number(plan.drawn),
      Object.keys(parameters).length,
      store.fencing === undefined ? 0 : 1,
      sumOf(Object.values(services).map((options) => 1 + Object.keys(options).length)),
      Object.keys(clocks).length,
      horizonMs === DEFAULTS.horizonMs ? 0 : 1,
      eventsMax === DEFAULTS.eventsMax ? 0 : 1,
    ]
  },
  (plan, algorithm) => {
    const turns = plan.workload.scripts?.flat()
    const timed = scriptsToShrink(plan, algorithm)
      ?.flat()
      .filter(({ atMs }) => atMs !== undefined)
    return [turns === undefined ? 0 : 1 + turns.length, timed?.length ?? 0, countUnusual(plan)]
  },
  ({ faults: planned, clocks }) => [
    sumOf([...planned.flatMap(nodesOf), ...Object.keys(clocks)].map(numberOfNode)),
    ...Object.values(clocks).flatMap(({ offsetMs, driftPpm }) => [
      ...rankOfNumber(offsetMs),
      ...rankOfNumber(driftPpm),
    ]),
    ...planned.flatMap(rankOfFault),
  ],
  (plan) => [...rankOfNetwork(plan), ...rankOfWorkload(plan), plan.seed],
  (plan, algorithm) =>
    (scriptsToShrink(plan, algorithm) ?? []).flat().flatMap(({ atMs = 0 }) => rankOfNumber(atMs)),
]

/** How simple a plan is, as one list. */
export const rankOf: Rank = (plan, algorithm) => RANKS.flatMap((rank) => rank(plan, algorithm))

/** Compares other plans with this one. Most differ in their first numbers, so the others are only computed if necessary. */
export const simplerThan = (plan: Plan, algorithm: AnyAlgorithm): ((other: Plan) => boolean) => {
  const known: (readonly number[])[] = []
  return (other) => {
    for (const [index, rank] of RANKS.entries()) {
      const before = (known[index] ??= rank(plan, algorithm))
      const now = rank(other, algorithm)
      if (isLess(now, before)) return true
      if (isLess(before, now)) return false
    }
    return false
  }
}
