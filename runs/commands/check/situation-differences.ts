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

/** Without this note, a green check would go on with a record whose situations no longer protect anything. */
const notCompared = (why: string): string =>
  `${why}, so a known failure can hide a new one until you run --update`

/** The worst situation that held in the record, and is broken now. */
export const compareSituations = (
  runner: Runner,
  { record, budget }: LockTask,
  { situations: now, profile }: Examined,
): Pick<LockCheck, 'differences' | 'notes'> => {
  const onlyNote = (...notes: readonly string[]) => ({ differences: [], notes })
  if (record === undefined || now === undefined) return onlyNote()
  const { examination, situations, leaseMs, accepts, endings = [], parameters, service } = record
  if (examination !== EXAMINATION_EDITION)
    return onlyNote(notCompared('another version of locksim wrote the record'))
  const isSameSetting =
    isSame(parameters, budget.parameters) && isSame(service ?? {}, budget.service)
  if (situations === undefined || leaseMs === undefined || !isSameSetting) return onlyNote()
  const suspects = newlyBroken({ leaseMs, situations }, now)
  const worse = findWorseSituation(runner, suspects, {
    accepts,
    had: endings,
    defects: record.brokenRules ?? [],
  })
  if (hasOtherLease({ leaseMs, profile: record.profile }, { ...now, profile }))
    return onlyNote(worse ? leaseChangeNote(worse.worsened) : notCompared('the lease has changed'))
  if (worse === undefined) return onlyNote()
  const { guarantee, worsened } = worse
  return {
    differences: [{ ...difference('broken', guarantee, worsened, worse), worsened }],
    notes: [],
  }
}
