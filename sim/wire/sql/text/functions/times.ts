/** Arithmetic with times, and the functions that make them (manual, functions-datetime). */

import type { TimeZone } from '../../../../kernel/index.ts'
import { raise, unmodelled } from '../errors.ts'
import { divisionByZero } from '../values/decimals.ts'
import { pure, stable } from '../values/overloads.ts'
import type { Functions, Overload } from '../values/overloads.ts'
import { dayAt } from '../values/time-input.ts'
import {
  between,
  calendarOf,
  daysInMonth,
  inMicros,
  intervalOf,
  later,
  lengthMs,
  scaled,
  spanOf,
  sumOf,
  timeOfDay,
} from '../values/times.ts'
import type { Span } from '../values/times.ts'
import { fromLocal, toLocal, writtenZone } from '../values/zones.ts'
import { DAY_MS } from '../../../../services/sql/stored-dates.ts'

const TIMESTAMPS = ['timestamp', 'timestamptz'] as const

/** With its operands in either order. */
const commuting = (overload: Overload): readonly Overload[] => {
  const [takes, { gives }] = [overload.takes.toReversed(), overload]
  if ('compute' in overload)
    return [overload, pure(takes, gives, (one, other) => overload.compute(other, one))]
  const { computeIn } = overload as Extract<Overload, { computeIn: unknown }>
  return [overload, stable(takes, gives, (context, one, other) => computeIn(context, other, one))]
}

const times = (interval: string, factor: number): string =>
  intervalOf(scaled(spanOf(interval), factor))

const moving = (sign: 1 | -1): readonly Overload[] => {
  const by = (interval: string): Span => scaled(spanOf(interval), sign)
  const move = (ms: number, interval: string): number => later(ms, by(interval))
  return [
    pure(['timestamp', 'interval'], 'timestamp', move),
    pure(['date', 'interval'], 'timestamp', move),
    stable(['timestamptz', 'interval'], 'timestamptz', ({ zone }, ms: number, interval: string) =>
      later(ms, by(interval), zone()),
    ),
    pure(['time', 'interval'], 'time', (ms: number, interval: string) =>
      timeOfDay(ms + by(interval)[2]),
    ),
    pure(['date', 'int4'], 'date', (ms: number, days: number) => ms + sign * days * DAY_MS),
  ]
}

const adding = (sign: 1 | -1): Overload =>
  pure(['interval', 'interval'], 'interval', (one: string, other: string) =>
    intervalOf(sumOf(spanOf(one), scaled(spanOf(other), sign))),
  )

const divided = (interval: string, divisor: number): string => {
  const [months, days, ms] = spanOf(interval)
  return divisor === 0
    ? divisionByZero()
    : intervalOf([months / divisor, days / divisor, ms / divisor])
}

const daysBetween = (one: number, other: number): number =>
  Number.isFinite(one - other)
    ? (one - other) / DAY_MS
    : raise('22008', 'cannot subtract infinite dates')

/** The difference field by field. Days are borrowed from the month of the earlier time. */
const age = (laterMs: number, earlierMs: number): string => {
  if (!Number.isFinite(laterMs - earlierMs)) return unmodelled('the age of an infinite timestamp')
  if (laterMs < earlierMs) return times(age(earlierMs, laterMs), -1)
  const [to, from] = [calendarOf(laterMs), calendarOf(earlierMs)]
  const ms = timeOfDay(laterMs) - timeOfDay(earlierMs)
  const days = to.day - from.day - Number(ms < 0)
  const borrowed = Number(days < 0)
  return intervalOf([
    to.months - from.months - borrowed,
    days + borrowed * daysInMonth(from.months),
    timeOfDay(ms),
  ])
}

const microsOf = (ms: number): bigint =>
  BigInt(Math.floor(ms)) * 1_000n + BigInt(Math.round((ms - Math.floor(ms)) * 1_000))

const bin = (stride: string, ms: number, originMs: number): number => {
  if (!Number.isFinite(ms)) return ms
  if (!Number.isFinite(originMs)) raise('22008', 'origin out of range')
  if (spanOf(stride)[0] !== 0)
    raise('0A000', 'timestamps cannot be binned into intervals containing months or years')
  const step = microsOf(lengthMs(spanOf(stride)))
  if (step <= 0n) raise('22008', 'stride must be greater than zero')
  const start = microsOf(ms) - ((((microsOf(ms) - microsOf(originMs)) % step) + step) % step)
  return inMicros(Number(start / 1_000n) + Number(start % 1_000n) / 1_000)
}

/** The names of the arguments of `make_interval`. Each is 0 if it is left out. */
export const INTERVAL_PARTS = ['years', 'months', 'weeks', 'days', 'hours', 'mins', 'secs']

const makeInterval = (...parts: number[]): string => {
  const [years = 0, months = 0, weeks = 0, days = 0, hours = 0, minutes = 0, seconds = 0] = parts
  const ms = ((hours * 60 + minutes) * 60 + seconds) * 1_000
  return intervalOf([years * 12 + months, weeks * 7 + days, ms])
}

const makeDate = (year: number, month: number, day: number): number =>
  dayAt(year, month, day) ?? unmodelled(`the date ${year}-${month}-${day}`)

const atZone = (type: 'text' | 'interval', zoneOf: typeof writtenZone): readonly Overload[] => [
  stable([type, 'timestamptz'], 'timestamp', ({ zone }, name, ms) =>
    toLocal(zoneOf(name, zone()), ms),
  ),
  stable([type, 'timestamp'], 'timestamptz', ({ zone }, name, ms) =>
    fromLocal(zoneOf(name, zone()), ms),
  ),
]

const fixedZone = (interval: string): TimeZone => {
  const [months, days, ms] = spanOf(interval)
  return months === 0 && days === 0
    ? () => ms - (ms % 1_000)
    : unmodelled('a time zone of days or months')
}

export const TIME_FUNCTIONS: Functions = {
  '+': [
    ...moving(1).flatMap(commuting),
    ...commuting(
      pure(['date', 'time'], 'timestamp', (day: number, ms: number) => inMicros(day + ms)),
    ),
    adding(1),
  ],
  '-': [
    ...moving(-1),
    ...TIMESTAMPS.map((type) => pure([type, type], 'interval', between)),
    pure(['date', 'date'], 'int4', daysBetween),
    pure(['time', 'time'], 'interval', (one: number, other: number) =>
      intervalOf([0, 0, one - other]),
    ),
    pure(['interval'], 'interval', (interval: string) => times(interval, -1)),
    adding(-1),
  ],
  '*': commuting(pure(['interval', 'float8'], 'interval', times)),
  '/': [pure(['interval', 'float8'], 'interval', divided)],
  age: [
    pure(['timestamp', 'timestamp'], 'interval', age),
    stable(['timestamptz', 'timestamptz'], 'interval', ({ zone }, one: number, other: number) =>
      age(toLocal(zone(), one), toLocal(zone(), other)),
    ),
  ],
  date_bin: TIMESTAMPS.map((type) => pure(['interval', type, type], type, bin)),
  isfinite: TIMESTAMPS.map((type) =>
    pure([type], 'bool', (ms: number) => Number(Number.isFinite(ms))),
  ),
  to_timestamp: [pure(['float8'], 'timestamptz', (seconds: number) => inMicros(seconds * 1_000))],
  timezone: [...atZone('text', writtenZone), ...atZone('interval', fixedZone)],
  make_date: [pure(['int4', 'int4', 'int4'], 'date', makeDate)],
  make_interval: [
    pure(
      INTERVAL_PARTS.map((name) => (name === 'secs' ? 'float8' : 'int4')),
      'interval',
      makeInterval,
    ),
  ],
}
