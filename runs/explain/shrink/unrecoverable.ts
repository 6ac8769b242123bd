/** Failures that never end. Without a replacement server, no lock can hold a guarantee that something happens in the end. */

import { faults as faultKinds } from '#sim'
import type { AnyFaultPlan } from '#sim'
import { isForGood } from '../../plans/random/kinds.ts'
import type { Plan } from '../../engine/plan/plan.ts'

const isRepair = ({ kind }: AnyFaultPlan): boolean => faultKinds[kind].effect === 'repair'

/** Whether something has failed for good, and the weaker plan has fewer repairs than the original. */
export const leavesNobody = (weaker: Plan, plan: Plan): boolean =>
  weaker.faults.some(isForGood) &&
  weaker.faults.filter(isRepair).length < plan.faults.filter(isRepair).length

/** Whether something has failed for good and no repair in the plan took effect, because it waits for the failed node. */
export const isUnrecoverable = ({ faults }: Plan, landed: readonly number[]): boolean =>
  faults.some(isForGood) &&
  faults.some(isRepair) &&
  !faults.some((fault, index) => isRepair(fault) && landed.includes(index))
