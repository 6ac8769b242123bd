/** Tells defects apart by rule, stage of the hold and trouble, whatever their lines and times. */

import type { AnyFaultPlan } from '#sim'
import type { Ending } from '../../engine/endings/endings.ts'
import { isDelay } from '../../engine/endings/hindrances.ts'
import { RULES } from '../../engine/endings/rules/index.ts'
import { isClient } from '../../engine/plan/lock-setup.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { dueOnce } from '../../engine/workloads/scheduler/due-once.ts'

/** Few kinds, because a harmless further request turns a late request into a pause before it. */
const troubleOfFault = (fault: AnyFaultPlan): string => {
  if (fault.kind === 'stop') return 'SIGTERM'
  if (fault.kind === 'crash' && isClient(fault.node)) return 'crash'
  return isDelay(fault) ? 'delay' : 'error'
}

export const NO_FAULT = 'no fault'

const troubleOf = ({ faults, clocks, workload }: Plan): string => {
  const last = faults.at(-1)
  if (last !== undefined) return troubleOfFault(last)
  if (Object.keys(clocks).length > 0) return 'wrong clock'
  return workload.clientsPerProcess > 1 ? 'one process' : NO_FAULT
}

/** The budget decides which faults lead a deeper run to a defect, so they are not part of its key. */
const DEEPER = 'deeper run'

/** The key of a defect in a systematic run: `hands-off, release, delay`. */
export const defectKeyOf = ({ rule, breach }: Ending, plan: Plan, rank = 0): string =>
  [rule, breach?.stage, rank > 0 ? DEEPER : troubleOf(plan)].join(', ')

/** Whether a lock with these defects has this one. What needs no fault also shows under any, and any defect in deeper runs. */
export const isCovered = (key: string, known: readonly string[]): boolean => {
  const place = key.replace(/[^,]*$/, ' ')
  if (key.endsWith(DEEPER)) return known.some((one) => one.startsWith(place))
  return known.includes(key) || known.includes(`${place}${NO_FAULT}`)
}

/** What the rule of a key demands, in words. */
export const demandOfKey = (key: string): string =>
  [...RULES, dueOnce].find(({ name }) => key.startsWith(`${name},`))?.demand ?? key
