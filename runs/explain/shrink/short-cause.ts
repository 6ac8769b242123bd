/** The cause of a violation in a few words, for a list of locks: "client pause", "clock jump". */

import { faults as faultKinds } from '#sim'
import type { AnyFaultPlan, FaultPlan } from '#sim'
import { isClient } from '../../engine/plan/lock-setup.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import type { RunResult } from '../../engine/run/run-plan.ts'
import type { Runner } from '../../engine/runner/runner.ts'
import { clockWords, findNeededClocks, findNeededFaults, limitsOf, workWords } from './cause.ts'
import { nounOf } from './changes.ts'
import { runForVerdict } from './necessary.ts'

type Ran = Pick<RunResult, 'plan' | 'landed' | 'setup'>

/** "crash" alone would not say whose. */
const nameOf = (fault: AnyFaultPlan, { setup }: Ran): string => {
  const { node }: FaultPlan = fault
  // Beside "client pause", "suspension" would not say what is different.
  if (fault.kind === 'suspend') return 'VM suspend'
  const noun = nounOf(fault)
  if (node === undefined || noun !== fault.kind || faultKinds[fault.kind].effect !== undefined)
    return noun
  const isServer = setup.nodes.servers.some(({ nodes }) => nodes.includes(node))
  return `${isServer ? 'server' : isClient(node) ? 'client' : node} ${noun}`
}

const landedIn = ({ plan, landed }: Ran): readonly AnyFaultPlan[] =>
  plan.faults.filter((_fault, index) => landed.includes(index))

/** The names of faults, each once; by default of all that took effect. */
export const faultNames = (ran: Ran, faults = landedIn(ran)): readonly string[] => [
  ...new Set(faults.map((fault) => nameOf(fault, ran))),
]

/** What has taken effect in a run and is needed to violate the guarantee, found by running the plan without it. */
export const findShortCause = (runner: Runner, ran: Ran, guarantee: string): readonly string[] => {
  const violates = (plan: Plan): boolean => {
    const verdict = runForVerdict(runner, plan, guarantee)
    return 'verdict' in verdict && verdict.verdict === 'violated'
  }
  const needed = findNeededFaults(runner, ran.plan, guarantee)
  if (needed === undefined) return faultNames(ran)
  let plan: Plan = { ...ran.plan, faults: landedIn(ran).filter((one) => needed.includes(one)) }
  // If either of two faults is enough, all are still there.
  for (const fault of plan.faults.toReversed()) {
    const smaller = { ...plan, faults: plan.faults.filter((one) => one !== fault) }
    if (violates(smaller)) plan = smaller
  }
  const needsClocks =
    clockWords({ ...plan, clocks: findNeededClocks(runner, plan, guarantee) }).length > 0
  const names = [...faultNames(ran, plan.faults), ...(needsClocks ? ['wrong clock'] : [])]
  if (names.length > 0) return names
  if (workWords(plan, limitsOf(runner.algorithm, plan)).length > 0) return ['work outlasts lease']
  return violates({ ...plan, services: {} }) ? [] : ['server settings']
}
