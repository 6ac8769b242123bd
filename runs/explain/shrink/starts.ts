/** The start times and scripts of clients, when clients are removed or exchanged. */

import type { AnyAlgorithm } from '#algorithms'
import { isOperation } from '#algorithms'
import { withReaders } from '../../engine/plan/defaults.ts'
import { isClient, numberOfNode } from '../../engine/plan/lock-setup.ts'
import type { Plan, ScriptTurn } from '../../engine/plan/plan.ts'
import { startOf } from '../../engine/plan/work.ts'
import { renamed } from './node-names.ts'

/** The start times without the repetition at the end, which a plan need not contain. */
const trimmedStarts = (starts: readonly number[]): number[] => {
  let length = starts.length
  while (length > 1 && starts[length - 1] === starts[length - 2]) length--
  return starts.slice(0, length)
}

/** The start time of each client of a plan. */
export const startsOf = ({ clients, workload }: Plan): number[] =>
  Array.from({ length: clients }, (_, index) => startOf(workload.startMs, index))

/** The plan with these start times. */
export const withStarts = (plan: Plan, starts: readonly number[]): Plan => ({
  ...plan,
  workload: { ...plan.workload, startMs: trimmedStarts(starts) },
})

/** The scripts whose times shrinking may change. Those of a lock are aimed at its requests. */
export const scriptsToShrink = ({ workload }: Plan, algorithm: AnyAlgorithm) =>
  isOperation(algorithm) ? workload.scripts : undefined

/** The plan with these scripts, if there are any. */
export const withScripts = (plan: Plan, scripts: ScriptTurn[][] | undefined): Plan =>
  scripts === undefined ? plan : { ...plan, workload: { ...plan.workload, scripts } }

/** The plan with only the clients at these indexes, which are numbered in this order. Faults of the others are left out. */
export const withClientsAt = (plan: Plan, indexes: readonly number[]): Plan => {
  const { scripts, readers = [] } = plan.workload
  const scriptOf = (index: number) =>
    scripts?.[index] ?? Array.from({ length: plan.rounds }, () => ({}))
  const starts = indexes.map((index) => startOf(plan.workload.startMs, index))
  const reading = indexes.flatMap((index, place) => (readers.includes(index + 1) ? place + 1 : []))
  return {
    ...withScripts(
      withStarts(withReaders(plan, reading), starts),
      scripts && indexes.map(scriptOf),
    ),
    ...renamed(plan, (name) => {
      if (!isClient(name)) return name
      const place = indexes.indexOf(numberOfNode(name) - 1)
      return place < 0 ? undefined : `client-${place + 1}`
    }),
    clients: indexes.length,
  }
}

/** The indexes of all clients of a plan. */
export const clientIndexesOf = ({ clients }: Plan): number[] =>
  Array.from({ length: clients }, (_, index) => index)
