/** The contract of a reduction: it makes one part of a plan weaker. */

import type { Plan } from '../../engine/plan/plan.ts'
import type { Runner } from '../../engine/runner/runner.ts'

/** Plans in which this part is weaker, the largest steps first. The caller drops those that are not simpler. */
export type Reduction = (plan: Plan, runner: Runner) => Iterable<Plan>

/** A list without the item at this index. */
export const without = <Item>(items: readonly Item[], index: number): Item[] =>
  items.filter((_item, at) => at !== index)

/** A list with another item at this index. */
export const replaced = <Item>(items: readonly Item[], index: number, item: Item): Item[] =>
  items.map((one, at) => (at === index ? item : one))
