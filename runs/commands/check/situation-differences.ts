/** Compares the situations of a lock with those of its record. */

import { isSame } from '../../engine/plan/defaults.ts'
import type { Runner } from '../../engine/runner/runner.ts'
import { findWorseSituation } from '../../explain/answer/worse-situation.ts'
import { EXAMINATION_EDITION } from '../../explain/examine/examined.ts'
import type { Examined } from '../../explain/examine/examined.ts'
import { hasOtherLease, newlyBroken } from '../../explain/examine/situations.ts'
import { leaseChangeNote } from '../../explain/story/worsened.ts'
import { difference } from './differences.ts'
import type { LockCheck, LockTask } from './lock-task.ts'

const OTHER_EDITION =
  'another version of locksim wrote the record, so a known failure can hide a new one until you run --update'

/** The worst situation that held in the record, and is broken now. */
export const compareSituations = (
  runner: Runner,
  { record, budget }: LockTask,
  { situations: now, profile }: Examined,
): Pick<LockCheck, 'differences' | 'notes'> => {
  const onlyNote = (...notes: readonly string[]) => ({ differences: [], notes })
  if (record === undefined || now === undefined) return onlyNote()
  const { examination, situations, leaseMs, accepts, endings = [], parameters, service } = record
  if (examination !== EXAMINATION_EDITION) return onlyNote(OTHER_EDITION)
  const isSameSetting =
    isSame(parameters, budget.parameters) && isSame(service ?? {}, budget.service)
  if (situations === undefined || leaseMs === undefined || !isSameSetting) return onlyNote()
  const suspects = newlyBroken({ leaseMs, situations }, now)
  const worse = findWorseSituation(runner, suspects, {
    accepts,
    had: endings,
    defects: record.brokenRules ?? [],
  })
  if (worse === undefined) return onlyNote()
  const { guarantee, worsened } = worse
  if (hasOtherLease({ leaseMs, profile: record.profile }, { ...now, profile }))
    return onlyNote(leaseChangeNote(worsened))
  return {
    differences: [{ ...difference('broken', guarantee, worsened, worse), worsened }],
    notes: [],
  }
}
