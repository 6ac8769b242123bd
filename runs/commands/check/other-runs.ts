/** A check of unchanged code with other runs than the recorded ones, as in a nightly build. What only these meet is no regression. */

import { isDefect } from '../../engine/endings/endings.ts'
import { omitted } from '../../engine/plan/defaults.ts'
import type { LockCode } from '../../files/lock-code.ts'
import { changesSince } from '../../files/lock-code.ts'
import type { LockRecord } from '../../files/record-file.ts'
import { isSameBudget } from './differences.ts'
import type { Budget, Case, CheckDifference } from './differences.ts'

/** Whether nothing but the seed, the effort or the number of runs differs from the record. `code` is undefined for a built-in lock. */
export const hasOnlyOtherRuns = (
  record: LockRecord | undefined,
  budget: Budget,
  code: LockCode | undefined,
): boolean =>
  record !== undefined &&
  !isSameBudget(record, budget) &&
  isSameBudget(omitted(record, 'effort'), {
    ...omitted(budget, 'effort'),
    seed: record.seed,
    runs: record.runs,
  }) &&
  changesSince(record.code ?? {}, code ?? {}).length === 0

/**
 * Whether a violation tells the owner nothing to repair. These do: a new defect, a limit of a lock
 * whose data were safe, and a required guarantee that fails for no known reason.
 */
export const isOnlyRarer = (
  { guarantees, endings = [] }: LockRecord,
  cases: readonly Case[],
  { kind, guarantee, file, ending }: CheckDifference,
): boolean => {
  if (kind !== 'broken' || file !== undefined) return false
  if (ending !== undefined && isDefect(ending)) return endings.includes(ending)
  const decides = cases.some((one) => one.guarantee === guarantee && one.decides)
  return !decides || (ending !== undefined && guarantees['exclusion/effect'] === 'violated')
}

export const rarerNote = ({ message }: CheckDifference): string =>
  `the lock is unchanged, and these runs show more than the recorded ones: ${message}`
