/** Changes of one thing in a plan, each by more or less: a shorter pause, a longer lease, shorter work, another seed. */

import { leaseMsOf } from '#algorithms'
import type { AnyAlgorithm } from '#algorithms'
import { faults as faultKinds, ordinalWord } from '#sim'
import type { AnyFaultPlan } from '#sim'
import { inSeconds } from '../../engine/plan/fault-words.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { longestWorkMs, withEachWork } from '../../engine/plan/work.ts'
import { parametersOf } from '../../engine/plan/resolve.ts'
import type { FaultFields } from './simpler-faults.ts'
import { replaced, without } from './reduction.ts'

/** A plan that differs from another in one thing. */
export interface Changed {
  readonly plan: Plan
  /** The difference in words: `client-1 is paused for 5 s instead of 15 s`, `without the partition`, `with seed 43`. */
  readonly difference: string
}

/** A number of a plan that can be changed by a little or by much. */
export interface Amount {
  readonly value: number
  /** The last number that makes sense on the way from its value: 1 ms of a pause, four times the lease. */
  readonly limit: number
  changed(value: number): Changed
}

const insteadOf = (text: string, amount: string): string =>
  inSeconds(`${text} instead of ${amount}`)

/** The amount as the texts of faults write it, which is mostly at their end. */
const amountText = (name: string, value: number): string =>
  name.endsWith('Ppm') ? `${value} ppm` : `${Math.abs(value)} ms`

const faultDifference = (fault: FaultFields, name: string, before: number): string => {
  const text = faultKinds[fault.kind].text(fault)
  const amount = amountText(name, fault[name] as number)
  const stated = text.endsWith(` ${amount}`) ? text : `${text}, for ${amount}`
  return insteadOf(stated, amountText(name, before))
}

/** Durations, delays and clock errors of the faults of a plan. Counts and moments stay as they are. */
export const amountsOfFaults = (plan: Plan): readonly Amount[] =>
  plan.faults.flatMap((one, index) => {
    const fault = one as FaultFields
    return faultKinds[fault.kind].fields.flatMap(({ name, form }): readonly Amount[] => {
      const value = fault[name]
      if (form.type !== 'number' || form.isWhole || typeof value !== 'number') return []
      const changed = (smaller: number): Changed => {
        const instead = { ...fault, [name]: smaller }
        return {
          plan: { ...plan, faults: replaced(plan.faults, index, instead as AnyFaultPlan) },
          difference: faultDifference(instead, name, value),
        }
      }
      return [{ value, limit: Math.sign(value), changed }]
    })
  })

const CLOCK_ERRORS = {
  offsetMs: (node: string, ms: number) =>
    `the wall clock of ${node} is ${ms < 0 ? 'behind' : 'ahead'} by ${Math.abs(ms)} ms`,
  driftPpm: (node: string, ppm: number) => `the clocks of ${node} drift by ${ppm} ppm`,
} as const

/** Errors of clocks that are wrong from the start. */
export const amountsOfClocks = (plan: Plan): readonly Amount[] =>
  Object.entries(plan.clocks).flatMap(([node, clock]) =>
    (['offsetMs', 'driftPpm'] as const).map((name) => ({
      value: clock[name],
      limit: 0,
      changed: (smaller: number): Changed => ({
        plan: { ...plan, clocks: { ...plan.clocks, [node]: { ...clock, [name]: smaller } } },
        difference: insteadOf(CLOCK_ERRORS[name](node, smaller), amountText(name, clock[name])),
      }),
    })),
  )

export const nounOf = (fault: AnyFaultPlan): string =>
  faultKinds[fault.kind].noun?.(fault) ?? fault.kind

/** `the partition`; `the second partition` if there are several. */
const nameIn = (faults: readonly AnyFaultPlan[], index: number): string => {
  const noun = nounOf(faults[index] as AnyFaultPlan)
  const alike = faults.flatMap((fault, at) => (nounOf(fault) === noun ? [at] : []))
  return alike.length === 1 ? `the ${noun}` : `the ${ordinalWord(alike.indexOf(index) + 1)} ${noun}`
}

/** The plan without one of its faults. */
export const withoutFaults = (plan: Plan): readonly Changed[] =>
  plan.faults.map((_fault, index) => ({
    plan: { ...plan, faults: without(plan.faults, index) },
    difference: `without ${nameIn(plan.faults, index)}`,
  }))

/** The longest lease that is tried, as a multiple of the lease of the plan. */
const LEASE_TIMES = 4

/** The parameter that sets the lease of a lock, if there is one. */
export const amountsOfLease = (plan: Plan, algorithm: AnyAlgorithm): readonly Amount[] => {
  const parameters = parametersOf(algorithm, plan.parameters)
  const leaseWith = (name: string, value: number): number =>
    leaseMsOf(algorithm, { ...parameters, [name]: value })
  const leaseMs = leaseMsOf(algorithm, parameters)
  const durations = Object.entries(parameters).flatMap(([name, value]) =>
    algorithm.parameters[name]?.type === 'duration' ? [{ name, value: Number(value) }] : [],
  )
  const found = durations.find(({ name, value }) => leaseWith(name, value * LEASE_TIMES) > leaseMs)
  if (found === undefined) return []
  const { name, value } = found
  const changed = (longer: number): Changed => ({
    plan: { ...plan, parameters: { ...plan.parameters, [name]: longer } },
    difference: insteadOf(`a lease of ${leaseWith(name, longer)} ms`, `${leaseMs} ms`),
  })
  return [{ value, limit: value * LEASE_TIMES, changed }]
}

/** The longest time for which a client works. */
export const amountsOfWork = (plan: Plan): readonly Amount[] => {
  const workMs = longestWorkMs(plan.workload)
  const changed = (shorter: number): Changed => ({
    plan: { ...plan, workload: withEachWork(plan.workload, (ms) => Math.min(ms, shorter)) },
    difference: insteadOf(`work of ${shorter} ms`, `${workMs} ms`),
  })
  return [{ value: workMs, limit: 0, changed }]
}

/** The same plan with the next seeds. */
export const withNextSeeds = (plan: Plan, count: number): readonly Changed[] =>
  Array.from({ length: count }, (_seed, index) => plan.seed + 1 + index).map((seed) => ({
    plan: { ...plan, seed },
    difference: `with seed ${seed}`,
  }))
