/** A fault that was over before a client acquired the lock is no excuse for losing it. */

import { ALMOST_OVER } from '#checkers'
import { faultSpansOf } from '../../engine/endings/hindrances.ts'
import { holdRecordsAt } from '../../engine/endings/hold-records.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { leaseOf, lockSetupWith } from '../../engine/run/resolve-plan.ts'
import { observe } from './observe-run.ts'
import type { CheckTarget } from './observe-run.ts'

/** The rules for two clients at once. Tokens and waits also depend on the holds before them. */
const RULES_OF_ONE_HOLD: readonly unknown[] = ['hold-lasts', 'one-holder', 'hands-off']

/** Whether all faults of a run were over before the holds began that break a rule. */
export const isAfterFaults = (target: CheckTarget, plan: Plan): boolean => {
  const { ending, facts } = observe(target, plan)
  const { rule, breach } = ending ?? {}
  const spans = faultSpansOf(plan, facts)
  if (breach?.atMs === undefined || !RULES_OF_ONE_HOLD.includes(rule) || spans.length === 0)
    return false
  // If one of several servers has lost its disk, they can still disagree long after its restart.
  const { servers } = lockSetupWith(target.runner.algorithm, plan.parameters, plan.servers)
  if (servers.length > 1 && spans.some(({ fault }) => fault.kind === 'crash' && fault.losesDisk))
    return false
  const overMs = Math.max(...spans.map(({ toMs, lingersMs = 0 }) => toMs + lingersMs))
  const holds = [...holdRecordsAt(facts, breach.atMs).values()]
  if (ending?.name === 'not-renewed') {
    const { enteredMs = -1, renewedMs = -1 } = holds.find(({ name }) => name === breach.hold) ?? {}
    // A fault between the grant and its reply uses up part of the lease, with every lock.
    const hadWholeLease =
      overMs <= renewedMs ||
      breach.atMs - overMs >= ALMOST_OVER * leaseOf(target.runner.algorithm, plan.parameters)
    return overMs <= enteredMs && hadWholeLease
  }
  // A quorum can lose a vote while it is still counted, so here the fault must be over before the clients ask.
  return holds.every(
    ({ name, client, askedMs, left }) =>
      overMs < askedMs || (left !== undefined && name !== breach.hold && client !== ending?.client),
  )
}
