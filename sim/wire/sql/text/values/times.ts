/** Timestamps and dates, as ms since 1970, and intervals: their text forms and sums (manual, datatype-datetime). */

import { UTC } from '../../../../kernel/index.ts'
import type { TimeZone } from '../../../../kernel/index.ts'
import { raise, unmodelled } from '../errors.ts'
import { fromLocal, toLocal } from './zones.ts'
import { DAY_MS, daysUntil } from '../../../../services/sql/stored-dates.ts'

/** PostgreSQL counts from here. */
export const YEAR_2000_MS = 946_684_800_000
/** The start of the year 294,277. */
const END_MS = 9_224_318_016_000_000
const MONTH_DAYS = 30

/** Rounds to microseconds. */
export const inMicros = (ms: number): number => {
  const whole = Math.floor(ms)
  return Number.isFinite(ms) ? whole + Math.round((ms - whole) * 1_000) / 1_000 : ms
}

const monthOf = (days: number): number => {
  const guess = Math.floor((days + 719_528) / 30.436875) + 1
  return [guess, guess - 1].find((months) => daysUntil(months) <= days) ?? guess - 2
}

/** The greatest multiple of a step that is not above a time. */
export const floorTo = (ms: number, stepMs: number): number => Math.floor(ms / stepMs) * stepMs

export const timeOfDay = (ms: number): number => inMicros(ms - floorTo(ms, DAY_MS))

/** The day of a finite time. `days` and `months` count as for `daysUntil`. */
export const calendarOf = (ms: number) => {
  if (!Number.isFinite(ms)) unmodelled('the fields of an infinite timestamp')
  const days = Math.floor(ms / DAY_MS)
  const months = monthOf(days)
  const year = Math.floor(months / 12)
  if (year < 1) unmodelled('a date before the year 1')
  return { days, months, year, month: (months % 12) + 1, day: days - daysUntil(months) + 1 }
}

export const daysInMonth = (months: number): number => daysUntil(months + 1) - daysUntil(months)

const two = (count: number): string => String(count).padStart(2, '0')

export const clockText = (ms: number): string => {
  const micros = Math.round(ms * 1_000)
  const seconds = Math.floor(micros / 1_000_000)
  const fraction = `.${String(micros % 1_000_000).padStart(6, '0')}`.replace(/\.?0*$/, '')
  return `${two(Math.floor(seconds / 3_600))}:${two(Math.floor(seconds / 60) % 60)}:${two(seconds % 60)}${fraction}`
}

/** `+02` or `-03:30`. */
export const offsetText = (ms: number): string =>
  (ms < 0 ? '-' : '+') + clockText(Math.abs(ms)).replace(/(?::00)+$/, '')

export const dateText = (ms: number): string => {
  if (!Number.isFinite(ms)) return ms > 0 ? 'infinity' : '-infinity'
  const { year, month, day } = calendarOf(ms)
  return `${String(year).padStart(4, '0')}-${two(month)}-${two(day)}`
}

/** With a zone, its local time and its offset. */
export const timestampText = (ms: number, zone?: TimeZone): string => {
  if (!Number.isFinite(ms)) return dateText(ms)
  if (zone !== undefined) return timestampText(toLocal(zone, ms)) + offsetText(zone(ms))
  return `${dateText(ms)} ${clockText(timeOfDay(ms))}`
}

/** An interval. Its parts are kept apart, because months differ in length. */
export type Span = readonly [months: number, days: number, ms: number]

/** The stored form of an interval. Fractions of a month become days, and those of a day ms. */
export const intervalOf = ([months, days, ms]: Span): string => {
  const ofMonths = Math.round((months % 1) * MONTH_DAYS * 1e6) / 1e6
  const fractionMs = inMicros(((days % 1) + (ofMonths % 1)) * DAY_MS)
  const allDays = Math.trunc(days) + Math.trunc(ofMonths) + Math.trunc(fractionMs / DAY_MS)
  if (Math.max(Math.abs(months), Math.abs(allDays)) >= 2 ** 31 || Math.abs(ms) * 1_000 >= 2 ** 63)
    raise('22008', 'interval out of range')
  return [Math.trunc(months), allDays, inMicros(ms + (fractionMs % DAY_MS))].join(' ')
}

export const spanOf = (interval: string): Span => interval.split(' ').map(Number) as unknown as Span

export const scaled = ([months, days, ms]: Span, factor: number): Span => [
  months * factor,
  days * factor,
  ms * factor,
]

export const sumOf = (one: Span, other: Span): Span => [
  one[0] + other[0],
  one[1] + other[1],
  one[2] + other[2],
]

/** Its length for comparisons. */
export const lengthMs = ([months, days, ms]: Span): number =>
  (months * MONTH_DAYS + days) * DAY_MS + ms

/** Its length for `extract(epoch …)`, in which a year has 365.25 days. */
export const epochMsOf = (span: Span): number =>
  lengthMs(span) + Math.trunc(span[0] / 12) * 5.25 * DAY_MS

export const intervalText = (interval: string): string => {
  const [months, days, ms] = spanOf(interval)
  const parts: string[] = []
  const plus = (count: number): string => (count > 0 && parts.at(-1)?.startsWith('-') ? '+' : '')
  const counts = { year: Math.trunc(months / 12), mon: months % 12, day: days }
  for (const [name, count] of Object.entries(counts)) {
    if (count !== 0) parts.push(`${plus(count)}${count} ${name}${count === 1 ? '' : 's'}`)
  }
  if (ms !== 0 || parts.length === 0)
    parts.push(`${ms < 0 ? '-' : plus(ms)}${clockText(Math.abs(ms))}`)
  return parts.join(' ')
}

/** A day that the new month lacks becomes its last. */
const monthsLater = (ms: number, count: number): number => {
  const { months, days, day } = calendarOf(ms)
  const target = months + count
  return ms + (daysUntil(target) + Math.min(day, daysInMonth(target)) - 1 - days) * DAY_MS
}

/** A timestamp plus an interval. Months and days keep the local time, so a day can have 23 or 25 hours. */
export const later = (timeMs: number, [months, days, ms]: Span, zone: TimeZone = UTC): number => {
  if (!Number.isFinite(timeMs)) return timeMs
  let moved = timeMs
  if (months !== 0) moved = fromLocal(zone, monthsLater(toLocal(zone, moved), months))
  if (days !== 0) moved = fromLocal(zone, toLocal(zone, moved) + days * DAY_MS)
  return moved + ms < END_MS ? inMicros(moved + ms) : raise('22008', 'timestamp out of range')
}

/** The difference of two timestamps. */
export const between = (laterMs: number, earlierMs: number): string => {
  const ms = laterMs - earlierMs
  if (!Number.isFinite(ms)) return unmodelled('the difference of infinite timestamps')
  return intervalOf([0, Math.trunc(ms / DAY_MS), ms % DAY_MS])
}
