/** The repair for a defect that real code has only because jobs of one process share something. */

import { isLock } from '#algorithms'
import type { AnyAlgorithm } from '#algorithms'
import { processOf } from '../../engine/endings/hindrances.ts'
import { changedLock } from '../../engine/plan/changed-lock.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { isProcessShared } from '../../engine/plan/shared-process.ts'
import { isDefect } from '../../engine/endings/endings.ts'
import type { Ending, Repair } from '../../engine/endings/endings.ts'
import { Runner } from '../../engine/runner/runner.ts'
import { findBackend } from '../diagnosis/planned-backend.ts'
import { observe } from '../diagnosis/observe-run.ts'
import type { CheckTarget } from '../diagnosis/observe-run.ts'
import { isTestable } from './limit-repairs.ts'
import { REPAIRS } from './repairs.ts'

/** Whether the client whose request did the harm shares a process with its victim. */
const arePartiesTogether = (plan: Plan, { client, by }: Ending): boolean =>
  client === undefined || by === undefined || processOf(plan, client) === processOf(plan, by)

const repairFor = ({ sources: [module] }: AnyAlgorithm): Repair => ({
  ...REPAIRS.ownState,
  text: `${REPAIRS.ownState.text}. If yours have a lock each, create it in acquire() in ${module}`,
})

/**
 * The repair, if the defect needs a shared process. Separate processes also move requests and faults, so one run may hold by luck:
 * `failing` gives similar plans with this ending, and none may keep it.
 */
export const findSharingRepair = (
  target: CheckTarget,
  plan: Plan,
  ending: Ending,
  failing: () => readonly Plan[],
): Repair | undefined => {
  const { runner } = target
  const { algorithm: lock } = runner
  if (!isLock(lock) || !isDefect(ending.name) || !isProcessShared(plan, lock)) return undefined
  // Jobs are meant to share a pool. The rule says what the work waits for.
  if (ending.name === 'work-hangs' || !arePartiesTogether(plan, ending)) return undefined
  // Its clients stay on one machine, so that a fault still affects all of them.
  const separate = changedLock(lock, { sharesProcess: false })
  const apart = { ...target, runner: new Runner(separate, runner) }
  const isGone = (one: Plan): boolean => {
    const seen = observe(apart, one)
    return seen.verdict !== undefined && seen.ending?.name !== ending.name
  }
  const isGoneBothWays = (one: Plan): boolean =>
    isGone(one) && isGone({ ...one, workload: { ...one.workload, clientsPerProcess: 1 } })
  const needsSharing = isGoneBothWays(plan) && failing().every(isGoneBothWays)
  if (!needsSharing) return undefined
  const backend = findBackend(runner, plan)
  const repair = backend.isOfSession ? REPAIRS.connectionPerHold : repairFor(lock)
  return { ...repair, isTested: isTestable(backend) }
}
