/** `(start, end) OVERLAPS (start, length)` (manual, functions-datetime; timestamp.c, overlaps_timestamp). */

import type { Context } from '../values/context.ts'
import { stable, takingNull } from '../values/overloads.ts'
import type { Functions, Overload } from '../values/overloads.ts'
import { later, spanOf, timeOfDay } from '../values/times.ts'
import type { Datum } from '../values/types.ts'

type Moment = number | null

/** With the earlier or the only known end first. */
const inOrder = (one: Moment, other: Moment): readonly [Moment, Moment] =>
  one === null || (other !== null && one > other) ? [other, one] : [one, other]

const overlaps = (
  [start, end]: readonly [Moment, Moment],
  [otherStart, otherEnd]: readonly [Moment, Moment],
): Datum => {
  if (start === null || otherStart === null) return null
  if (start > otherStart) return overlaps([otherStart, otherEnd], [start, end])
  if (start < otherStart && end !== null && otherStart < end) return 1
  return end === null || otherEnd === null ? null : Number(start === otherStart)
}

const ADDING = {
  timestamptz: (ms: number, length: string, { zone }: Context) => later(ms, spanOf(length), zone()),
  timestamp: (ms: number, length: string) => later(ms, spanOf(length)),
  time: (ms: number, length: string) => timeOfDay(ms + spanOf(length)[2]),
}

const formsFor = (type: keyof typeof ADDING): readonly Overload[] => {
  // Only an interval is stored as a text.
  const period = (context: Context, start: Moment, end: Datum) =>
    inOrder(
      start,
      typeof end !== 'string' ? end : start === null ? null : ADDING[type](start, end, context),
    )
  const compute = (context: Context, one: Moment, end: Datum, other: Moment, otherEnd: Datum) =>
    overlaps(period(context, one, end), period(context, other, otherEnd))
  const ends = [type, 'interval'] as const
  return ends.flatMap((first) =>
    ends.map((second) => takingNull(stable([type, first, type, second], 'bool', compute))),
  )
}

export const PERIOD_FUNCTIONS: Functions = {
  overlaps: (['timestamptz', 'timestamp', 'time'] as const).flatMap(formsFor),
}
