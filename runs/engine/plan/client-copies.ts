/** Fits a plan for one holder to a semaphore: each client gets a copy for each further permit. */

import type { AnyAlgorithm } from '#algorithms'
import { faults as faultKinds } from '#sim'
import type { AnyFaultPlan } from '#sim'
import { given } from './defaults.ts'
import { isClient } from './lock-setup.ts'
import type { Plan } from './plan.ts'
import { startOf } from './work.ts'

/** A part of a plan with the number of each client in it raised. */
const renumbered = <Part>(part: Part, by: number): Part =>
  JSON.parse(
    JSON.stringify(part).replaceAll(/(?<="client-)\d+(?=")/g, (number) => `${Number(number) + by}`),
  ) as Part

const hitsClient = (fault: AnyFaultPlan): boolean =>
  faultKinds[fault.kind].nodes(fault).some(isClient)

/**
 * The copies of a client have its jobs, clock and faults. Together they take all permits, so the plan tests what it tests of a lock. The
 * plan of any other lock stays as it is.
 */
export const withClientCopies = (plan: Plan, { realCode }: AnyAlgorithm): Plan => {
  const semaphore = realCode?.observed.semaphore
  if (semaphore === undefined) return plan
  const { permits, gapMs } = semaphore
  const { workload, clocks, faults } = plan
  const { scripts, startMs, clientsPerProcess } = workload
  // Each set of copies begins with a process of its own.
  const size = Math.ceil(plan.clients / clientsPerProcess) * clientsPerProcess
  const copies = Array.from({ length: permits }, (_, copy) => copy)
  const perClient = <Value>(valueOf: (index: number, laterMs: number) => Value): Value[] =>
    copies.flatMap((copy) =>
      Array.from({ length: size }, (_, index) => valueOf(index, copy * gapMs)),
    )
  const scriptOf = (index: number, laterMs: number) =>
    (scripts?.[index] ?? []).map((turn) =>
      turn.atMs === undefined ? turn : { ...turn, atMs: turn.atMs + laterMs },
    )
  return {
    ...plan,
    clients: permits * size,
    workload: {
      ...workload,
      startMs: perClient((index, laterMs) => startOf(startMs, index) + laterMs),
      ...given({ scripts: scripts && perClient(scriptOf) }),
    },
    clocks: Object.fromEntries(
      copies.flatMap((copy) => Object.entries(renumbered(clocks, copy * size))),
    ),
    faults: copies.flatMap((copy) =>
      copy === 0 ? faults : renumbered(faults.filter(hitsClient), copy * size),
    ),
    eventsMax: permits * plan.eventsMax,
  }
}
