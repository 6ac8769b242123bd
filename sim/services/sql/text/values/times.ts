/** Timestamps, as ms since 1970, and intervals: their text forms and sums, in the time zone UTC (manual, datatype-datetime). */

import { unmodelled } from '../errors.ts'

const DAY_MS = 86_400_000
const MONTH_DAYS = 30

/** Rounds to microseconds. */
export const inMicros = (ms: number): number => {
  const whole = Math.floor(ms)
  return Number.isFinite(ms) ? whole + Math.round((ms - whole) * 1_000) / 1_000 : ms
}

/** The days from 1970 to the first of a month, which is counted from January of the year 0. */
const daysUntil = (months: number): number => {
  // Years begin in March here, so that a leap day is their last.
  const year = Math.floor((months - 2) / 12)
  const leapDays = Math.floor(year / 4) - Math.floor(year / 100) + Math.floor(year / 400)
  return year * 365 + leapDays + Math.floor((153 * (months - 2 - year * 12) + 2) / 5) - 719_468
}

const monthOf = (days: number): number => {
  const guess = Math.floor((days + 719_528) / 30.436875) + 1
  return [guess, guess - 1].find((months) => daysUntil(months) <= days) ?? guess - 2
}

const two = (count: number): string => String(count).padStart(2, '0')

const clockText = (ms: number): string => {
  const micros = Math.round(ms * 1_000)
  const seconds = Math.floor(micros / 1_000_000)
  const fraction = `.${String(micros % 1_000_000).padStart(6, '0')}`.replace(/\.?0*$/, '')
  return `${two(Math.floor(seconds / 3_600))}:${two(Math.floor(seconds / 60) % 60)}:${two(seconds % 60)}${fraction}`
}

export const timestampText = (ms: number, zone: string): string => {
  if (!Number.isFinite(ms)) return ms > 0 ? 'infinity' : '-infinity'
  const days = Math.floor(ms / DAY_MS)
  const months = monthOf(days)
  const year = String(Math.floor(months / 12)).padStart(4, '0')
  return `${year}-${two((months % 12) + 1)}-${two(days - daysUntil(months) + 1)} ${clockText(ms - days * DAY_MS)}${zone}`
}

const TIMESTAMP =
  /^(\d{4,6})-(\d\d?)-(\d\d?)(?:[ t](\d\d?):(\d\d)(?::(\d\d(?:\.\d+)?))?)? ?(?:z|utc|([+-])(\d\d):?(\d\d)?)?$/
const WORDS: ReadonlyMap<string, number> = new Map([
  ['infinity', Infinity],
  ['-infinity', -Infinity],
  ['epoch', 0],
])

/** Reads a timestamp; undefined if the text is certainly none. Without `hasZone` its offset is ignored, as in PostgreSQL. */
export const timestampIn = (given: string, hasZone: boolean): number | undefined => {
  const text = given.trim().toLowerCase()
  const parts = TIMESTAMP.exec(text)
  if (parts === null) {
    const mayBeOne = /\d|now|today|tomorrow|yesterday/.test(text)
    return mayBeOne ? unmodelled(`a timestamp in the form '${given}'`) : WORDS.get(text)
  }
  const at = (group: number): number => Number(parts[group] ?? 0)
  const months = at(1) * 12 + at(2) - 1
  const days = daysUntil(months) + at(3) - 1
  const isValid = at(2) >= 1 && at(2) <= 12 && monthOf(days) === months && at(4) <= 24 && at(5) < 60
  if (!isValid) return unmodelled(`the timestamp '${given}'`)
  const offset = hasZone ? (at(8) * 60 + at(9)) * (parts[7] === '-' ? -1 : 1) : 0
  return inMicros(days * DAY_MS + (at(4) * 60 + at(5) - offset) * 60_000 + at(6) * 1_000)
}

/** An interval. Its parts are kept apart, because months differ in length. */
export type Span = readonly [months: number, days: number, ms: number]

/** The stored form of an interval. Fractions of a month become days, and those of a day ms. */
export const intervalOf = ([months, days, ms]: Span): string => {
  const allDays = days + (months % 1) * MONTH_DAYS
  return [Math.trunc(months), Math.trunc(allDays), inMicros(ms + (allDays % 1) * DAY_MS)].join(' ')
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

/** The units of intervals with their spellings. */
const UNITS: readonly (readonly [RegExp, Span])[] = [
  [/^(?:us|usecs?|microseconds?)$/, [0, 0, 0.001]],
  [/^(?:ms|msecs?|milliseconds?)$/, [0, 0, 1]],
  [/^(?:s|secs?|seconds?)$/, [0, 0, 1_000]],
  [/^(?:m|mins?|minutes?)$/, [0, 0, 60_000]],
  [/^(?:h|hrs?|hours?)$/, [0, 0, 3_600_000]],
  [/^(?:d|days?)$/, [0, 1, 0]],
  [/^(?:w|weeks?)$/, [0, 7, 0]],
  [/^(?:mons?|months?)$/, [1, 0, 0]],
  [/^(?:y|yrs?|years?)$/, [12, 0, 0]],
]

/** One of a unit; undefined if the word is none. */
const unitNamed = (word: string): Span | undefined =>
  UNITS.find(([spelling]) => spelling.test(word))?.[1]

const PART = /\s*([+-]?)(?:(\d+):(\d\d)(?::(\d\d(?:\.\d+)?))?|(\d+\.?\d*|\.\d+)\s*([a-z]*))/gy

/** Reads an interval; undefined if the text is certainly none. `unit` is that of a number without one. */
export const intervalIn = (given: string, unit = 's'): string | undefined => {
  const text = given.trim().toLowerCase()
  if (!/\d/.test(text)) return undefined
  let span: Span = [0, 0, 0]
  let end = 0
  for (const [all, sign, hours, minutes, seconds, count, word] of text.matchAll(PART)) {
    const clockMs = (Number(hours) * 60 + Number(minutes)) * 60_000 + Number(seconds ?? 0) * 1_000
    const one = count === undefined ? ([0, 0, clockMs] as const) : unitNamed(word || unit)
    if (one === undefined) break
    span = sumOf(span, scaled(one, Number(`${sign}${count ?? 1}`)))
    end += all.length
  }
  return end === text.length ? intervalOf(span) : unmodelled(`an interval in the form '${given}'`)
}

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

/** A timestamp plus an interval. A day that the new month lacks becomes its last. */
export const later = (timeMs: number, [months, days, ms]: Span): number => {
  let movedDays = days
  if (months !== 0 && Number.isFinite(timeMs)) {
    const today = Math.floor(timeMs / DAY_MS)
    const month = monthOf(today)
    const sameDay = daysUntil(month + months) + today - daysUntil(month)
    movedDays += Math.min(sameDay, daysUntil(month + months + 1) - 1) - today
  }
  return inMicros(timeMs + movedDays * DAY_MS + ms)
}

/** The difference of two timestamps. */
export const between = (laterMs: number, earlierMs: number): string => {
  const ms = laterMs - earlierMs
  if (!Number.isFinite(ms)) return unmodelled('the difference of infinite timestamps')
  return intervalOf([0, Math.trunc(ms / DAY_MS), ms % DAY_MS])
}
