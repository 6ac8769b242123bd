/** The default values of a plan. */

import { parsePlan, PLAN_FORMAT } from './plan.ts'
import type { Plan, PlanInput } from './plan.ts'
import { roundMsOf, totalWorkMs } from './work.ts'

/** Every default of the schema. */
export const DEFAULTS: Plan = parsePlan({ format: PLAN_FORMAT, algorithm: 'any' })

/** Whether two values of a plan are equal. */
export const isSame = (one: unknown, other: unknown): boolean =>
  JSON.stringify(one) === JSON.stringify(other)

const filledClocks = (clocks: NonNullable<PlanInput['clocks']>): Plan['clocks'] =>
  Object.fromEntries(
    Object.entries(clocks).map(([node, { offsetMs = 0, driftPpm = 0 }]) => [
      node,
      { offsetMs, driftPpm },
    ]),
  )

/**
 * The plan for an input that needs no validation, because locksim has drawn it. Gives the same as `parsePlan`, with the
 * fields in the same order, in a tenth of the time.
 */
export const filledPlan = (input: PlanInput): Plan => {
  const { scenario, sequence, servers, statedOptions, clocks = {} } = input
  const { format, parameters, drawn, seed, clients, rounds, workload, network, ...rest } = DEFAULTS
  const { store, services, faults, horizonMs, progressWithinMs, eventsMax } = rest
  return {
    format,
    algorithm: input.algorithm,
    parameters: input.parameters ?? parameters,
    ...(scenario === undefined ? {} : { scenario }),
    ...(sequence === undefined ? {} : { sequence }),
    drawn: input.drawn ?? drawn,
    seed: input.seed ?? seed,
    clients: input.clients ?? clients,
    ...(servers === undefined ? {} : { servers }),
    rounds: input.rounds ?? rounds,
    workload: { ...workload, ...input.workload } as Plan['workload'],
    network: { ...network, ...input.network } as Plan['network'],
    store: input.store ?? store,
    services: input.services ?? services,
    ...(statedOptions === undefined ? {} : { statedOptions }),
    clocks: filledClocks(clocks),
    faults: input.faults ?? faults,
    horizonMs: input.horizonMs ?? horizonMs,
    progressWithinMs: input.progressWithinMs ?? progressWithinMs,
    eventsMax: input.eventsMax ?? eventsMax,
  } as Plan
}

/** Enough for a thousand clients that keep asking for the lock. A run with so many events takes a few seconds. */
const EVENTS_OF_LARGE_RUN = 2_000_000
/** Messages of one hold, and of the clients that are refused in the meantime. */
const LATENCIES_OF_HOLD = 16
/** Locks differ in how fast the next client gets a free lock. */
const TIMES_LONGER = 2

/**
 * The plan with more clients or rounds than its limits were chosen for. The limits then leave time for one hold after the
 * other. With fewer clients and rounds they stay as they are.
 */
export const withMoreWork = (
  plan: Plan,
  {
    clients = plan.clients,
    rounds = plan.rounds,
  }: { readonly clients?: number | undefined; readonly rounds?: number | undefined },
): Plan => {
  if (clients <= plan.clients && rounds <= plan.rounds) return { ...plan, clients, rounds }
  const { workload, network, horizonMs, eventsMax } = plan
  const { thinkMs, retryMs } = workload
  // A refused client waits for up to twice the time.
  const betweenMs = thinkMs + 2 * retryMs + LATENCIES_OF_HOLD * network.latencyMs.maxMs
  const clientMs = totalWorkMs(workload, rounds) + rounds * betweenMs
  return {
    ...plan,
    clients,
    rounds,
    horizonMs: Math.ceil(
      horizonMs + TIMES_LONGER * clients * clientMs + rounds * (roundMsOf(workload) ?? 0),
    ),
    eventsMax: Math.max(eventsMax, EVENTS_OF_LARGE_RUN),
  }
}

/** The plan in which the clients with these numbers only read. */
export const withReaders = (plan: Plan, readers: number[]): Plan => ({
  ...plan,
  workload:
    readers.length === 0 ? omitted(plan.workload, 'readers') : { ...plan.workload, readers },
})

/** The fields that were given: an absent field is not the same as an undefined one. */
export const given = <Fields extends object>(fields: Fields) =>
  Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined)) as {
    [Name in keyof Fields]?: Exclude<Fields[Name], undefined>
  }

/** An object without one of its fields. */
export const omitted = <Fields extends object>(fields: Fields, name: keyof Fields): Fields => {
  const { [name]: _dropped, ...rest } = fields
  return rest as Fields
}
