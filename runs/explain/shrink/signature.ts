/** The signature of a failure: the kinds of faults that it needed, and the kinds of nodes that they affected. */

import { faults as faultKinds } from '#sim'
import type { AnyFaultPlan } from '#sim'
import type { Plan } from '../../engine/plan/plan.ts'
import { isClient, STORE } from '../../engine/plan/lock-setup.ts'

/** Parts such as `pause-client` and `crash-server`, sorted; empty if no fault was needed. */
export type Signature = readonly string[]

const roleOfNode = (name: string): string =>
  isClient(name) ? 'client' : name === STORE ? 'store' : 'server'

const partOf = (fault: AnyFaultPlan): string => {
  const { effect, nodes } = faultKinds[fault.kind]
  // A repair replaces a server, whichever node it names.
  const roles = effect === 'repair' ? ['server'] : new Set(nodes(fault).map(roleOfNode))
  return [fault.kind, ...[...roles].sort()].join('-')
}

/** The signature of these faults of a plan, all if left out, and of clocks that are wrong from the start. */
export const signatureOf = (
  { faults, clocks }: Pick<Plan, 'faults' | 'clocks'>,
  landed: readonly number[] = [...faults.keys()],
): Signature => {
  const parts = landed.map((index) => partOf(faults[index] as AnyFaultPlan))
  const off = Object.keys(clocks).map((node) => `clocks-${roleOfNode(node)}`)
  return [...new Set([...parts, ...off])].sort()
}
