/** Renames or removes nodes, everywhere in a plan. */

import { faults } from '#sim'
import type { AnyFaultPlan, Form, Moment } from '#sim'
import { numberOfNode } from '../../engine/plan/lock-setup.ts'
import type { Plan } from '../../engine/plan/plan.ts'

/** The new name of a node; undefined if it is removed. */
export type Renaming = (name: string) => string | undefined

/** Exchanges two names. */
export const swapping =
  (one: string, other: string): Renaming =>
  (name) =>
    name === one ? other : name === other ? one : name

const renamedMoment = (at: Moment, renaming: Renaming): Moment | undefined => {
  if (typeof at === 'number') return at
  const node = renaming(at.node)
  return node === undefined ? undefined : { ...at, node }
}

/** A value with new names; undefined if its node is removed, or more items of a list than the schema allows. */
const renamedValue = (form: Form, value: unknown, renaming: Renaming): unknown => {
  if (form.type === 'node') return renaming(value as string)
  if (form.type !== 'list') return value
  const staying = (value as readonly unknown[])
    .map((item) => renamedValue(form.item, item, renaming))
    .filter((item) => item !== undefined)
  if (form.item.type === 'node') {
    staying.sort((one, other) => numberOfNode(one as string) - numberOfNode(other as string))
  }
  return staying.length < form.least ? undefined : staying
}

/** A fault with new names; undefined if it has no node left to affect, or its moment refers to a removed node. */
const renamedFault = (fault: AnyFaultPlan, renaming: Renaming): AnyFaultPlan | undefined => {
  const at = renamedMoment(fault.at, renaming)
  if (at === undefined) return undefined
  const renamed: Record<string, unknown> = { ...fault, at }
  for (const { name, form } of faults[fault.kind].fields) {
    if (renamed[name] === undefined) continue
    renamed[name] = renamedValue(form, renamed[name], renaming)
    if (renamed[name] === undefined) return undefined
  }
  return renamed as unknown as AnyFaultPlan
}

/** The faults and clocks of a plan with new names. */
export const renamed = (
  plan: Pick<Plan, 'faults' | 'clocks'>,
  renaming: Renaming,
): Pick<Plan, 'faults' | 'clocks'> => ({
  faults: plan.faults.flatMap((fault) => renamedFault(fault, renaming) ?? []),
  clocks: Object.fromEntries(
    Object.entries(plan.clocks).flatMap(([node, clock]) => {
      const name = renaming(node)
      return name === undefined ? [] : [[name, clock] as const]
    }),
  ),
})
