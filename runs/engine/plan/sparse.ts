/** A plan as a person would write it: without the defaults. */

import { parsePlan } from './plan.ts'
import type { Plan, PlanInput } from './plan.ts'
import { DEFAULTS, isSame } from './defaults.ts'

type Fields = Readonly<Record<string, unknown>>

/** Fields that are always written. */
const ALWAYS: readonly string[] = ['format', 'algorithm', 'seed']
/** Objects whose fields have their own defaults. */
const OPEN: readonly string[] = ['workload', 'network', 'store']

const sparse = (value: Fields, defaults: Fields): Fields =>
  Object.fromEntries(
    Object.entries(value).flatMap(([name, held]): readonly (readonly [string, unknown])[] => {
      if (ALWAYS.includes(name)) return [[name, held]]
      if (held === undefined || isSame(held, defaults[name])) return []
      return OPEN.includes(name)
        ? [[name, sparse(held as Fields, defaults[name] as Fields)]]
        : [[name, held]]
    }),
  )

const sparseClocks = (clocks: Plan['clocks']): NonNullable<PlanInput['clocks']> =>
  Object.fromEntries(
    Object.entries(clocks).map(([node, clock]) => [
      node,
      sparse(clock, { offsetMs: 0, driftPpm: 0 }),
    ]),
  )

/** The plan without its defaults. `parsePlan` gives the same plan back. */
export const sparsePlan = (plan: Plan): PlanInput => {
  // Reading it again puts the fields in the order of the schema.
  const input = sparse(parsePlan(plan), DEFAULTS as Fields) as unknown as PlanInput
  return input.clocks === undefined ? input : { ...input, clocks: sparseClocks(plan.clocks) }
}
