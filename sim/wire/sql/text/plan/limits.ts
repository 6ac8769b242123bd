/** Plans OFFSET and LIMIT. */

import type { Execution } from '../../../../services/sql/waits.ts'
import { raise } from '../errors.ts'
import type { Select, Term } from '../syntax/tree.ts'
import { argumentOf } from './coerce.ts'
import { planIn } from './expressions.ts'
import type { Evaluation, Scope } from './scope.ts'

const planCount = (scope: Scope, clause: string, code: string, term: Term | undefined) => {
  const [count, ranges] = scope.withRangesUsed(
    () => term && argumentOf(clause, planIn(scope, clause, term), 'int8'),
  )
  if (ranges.length > 0) raise('42P10', `argument of ${clause} must not contain variables`)
  return function* (evaluation: Evaluation): Execution<number | undefined> {
    const value = count === undefined ? null : yield* count.get(evaluation)
    if (value === null) return undefined
    return Number(value) < 0 ? raise(code, `${clause} must not be negative`) : Number(value)
  }
}

/** Its function gives the position of the first row that is wanted, and that after the last. */
export const planLimits = (scope: Scope, { limitOffset, limitCount }: Select) => {
  const offset = planCount(scope, 'OFFSET', '2201X', limitOffset)
  const limit = planCount(scope, 'LIMIT', '2201W', limitCount)
  return function* (
    evaluation: Evaluation,
    most: number,
  ): Execution<readonly [start: number, end: number]> {
    const start = (yield* offset(evaluation)) ?? 0
    return [start, start + Math.min(most, (yield* limit(evaluation)) ?? Infinity)]
  }
}
