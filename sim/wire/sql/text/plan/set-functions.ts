/** The functions that return a set of rows (manual, functions-srf). */

import type { TimeZone } from '../../../../kernel/index.ts'
import type { Execution } from '../../../../services/sql/waits.ts'
import { raise, unmodelled } from '../errors.ts'
import { packed, unpacked } from '../values/arrays.ts'
import { bestOverloads, pure, stable } from '../values/overloads.ts'
import { later, lengthMs, spanOf } from '../values/times.ts'
import { elementOf, wholeAs } from '../values/types.ts'
import type { Datum, Type } from '../values/types.ts'
import { applied } from './calls.ts'
import { labelOf, typed } from './coerce.ts'
import { valuesOf } from './scope.ts'
import type { Evaluation, Planned } from './scope.ts'
import { UNNESTING } from './unnesting.ts'

/** A planned call with one column. */
export interface PlannedSet {
  readonly type: Type
  /** The name of that column, if the function has its own. */
  readonly column?: string
  values(evaluation: Evaluation): Execution<readonly Datum[]>
}

/** A planned call with any number of columns. One without a name gets that of the alias. */
export interface PlannedRows {
  readonly columns: readonly { readonly name?: string | undefined; readonly type: Type }[]
  rows(evaluation: Evaluation): Execution<readonly (readonly Datum[])[]>
}

const SERIES_MAX = 100_000

const tooLong = (): never => unmodelled(`generate_series() with more than ${SERIES_MAX} rows`)

const zeroStep = (): never => raise('22023', 'step size cannot equal zero')

/** Each is one step after the one before, so the 31st of a month does not come back after February. */
const moments = (first: number, last: number, step: string, zone?: TimeZone): string => {
  const span = spanOf(step)
  const isRising = (lengthMs(span) || zeroStep()) > 0
  const found: number[] = []
  for (let ms = first; isRising ? ms <= last : ms >= last; ms = later(ms, span, zone))
    if (found.push(ms) > SERIES_MAX) tooLong()
  return packed(found)
}

const TIME_SERIES = [
  pure(['timestamp', 'timestamp', 'interval'], 'timestamp[]', moments),
  stable(
    ['timestamptz', 'timestamptz', 'interval'],
    'timestamptz[]',
    ({ zone }, first, last, step) => moments(first, last, step, zone()),
  ),
]

const timeSeries = (given: readonly Planned[]): PlannedSet => {
  const types = given.map(({ type }) => type)
  const [best, another] = bestOverloads(TIME_SERIES, types, false)
  // Without any type, the series of numbers fit as well.
  if (best === undefined || another !== undefined || types.every((type) => type === 'unknown'))
    return unmodelled(`the function generate_series(${given.map(labelOf).join(', ')})`)
  const all = applied(best, given)
  return {
    type: elementOf(all.type) as Type,
    *values(evaluation) {
      return unpacked((yield* all.get(evaluation)) ?? packed([]))
    },
  }
}

const series = (given: readonly Planned[]): PlannedSet => {
  const type = (['int8', 'int4'] as const).find((whole) =>
    given.some((each) => each.type === whole),
  )
  if (type === undefined) return timeSeries(given)
  const bounds = given.map((each) => typed(each, type))
  const isWhole = bounds.every((each) => /^int\d$/.test(each.type))
  if (!isWhole || given.length < 2 || given.length > 3)
    return unmodelled(`the function generate_series(${given.map(labelOf).join(', ')})`)
  return {
    type,
    *values(evaluation) {
      const numbers = (yield* valuesOf(evaluation, bounds)).filter((value) => value !== null)
      if (numbers.length < bounds.length) return []
      const [first = 0n, last = 0n, step = 1n] = numbers.map(BigInt)
      if (step === 0n) zeroStep()
      const length = Number((last - first + step) / step)
      if (length > SERIES_MAX) tooLong()
      return Array.from({ length }, (_, at) => wholeAs(type, first + BigInt(at) * step))
    },
  }
}

export const SET_FUNCTIONS = new Map<string, (given: readonly Planned[]) => PlannedSet>([
  ['generate_series', series],
  ...UNNESTING,
])
