/** Reads timestamps, times and intervals (manual, datetime-appendix). Undefined means that a text is certainly none. */

import type { TimeZone } from '../../../../kernel/index.ts'
import { raise, unmodelled } from '../errors.ts'
import { daysInMonth, inMicros, intervalOf, offsetText, scaled, spanOf, sumOf } from './times.ts'
import type { Span } from './times.ts'
import { fromLocal, offsetIn, sessionZone, writtenZone } from './zones.ts'
import { DAY_MS, daysUntil } from '../../../../services/sql/stored-dates.ts'

const DATE = /(?:(\d{4,6})[-/](\d\d?)[-/](\d\d?)(?![-\d])|(\d{4})(\d\d)(\d\d))?/
const CLOCK = /(?:(?:^|\s+|t)(\d\d?):(\d\d?)(?::(\d\d?(?:\.\d+)?))?)?/
const ZONE =
  /\s*(?:([+-](?:0?\d|1[0-5])(?::[0-5]\d){0,2}|[+-](?:0\d|1[0-5])[0-5]\d)|([a-z][\w/+-]*))?/
const MOMENT = new RegExp(`^${DATE.source}${CLOCK.source}${ZONE.source}$`)

const WORDS: ReadonlyMap<string, number> = new Map([
  ['infinity', Infinity],
  ['+infinity', Infinity],
  ['-infinity', -Infinity],
  ['epoch', 0],
])

const wordIn = (text: string): number | undefined => WORDS.get(text.trim().toLowerCase())

/** The start of a day; undefined if there is no such day. */
export const dayAt = (year: number, month: number, day: number): number | undefined => {
  const months = year * 12 + month - 1
  const exists = year >= 1 && month >= 1 && month <= 12 && day >= 1 && day <= daysInMonth(months)
  return exists ? (daysUntil(months) + day - 1) * DAY_MS : undefined
}

/** The same for a time of day. */
const clockAt = (hours: number, minutes: number, seconds = 0): number | undefined => {
  const ms = inMicros((hours * 60 + minutes) * 60_000 + seconds * 1_000)
  const exists = Math.min(hours, minutes, seconds) >= 0 && minutes < 60 && seconds < 61
  return exists && ms <= DAY_MS ? ms : undefined
}

const zoneIn = (
  offset: string | undefined,
  name: string | undefined,
  ofSession?: TimeZone,
): TimeZone | undefined => {
  if (offset !== undefined) return () => offsetIn(offset.replace(/(\d\d)(\d\d)/, '$1:$2'))
  return name === undefined ? undefined : writtenZone(name, ofSession)
}

/** The parts that a text has. */
const momentIn = (given: string, needed: 'dayMs' | 'clockMs', ofSession?: TimeZone) => {
  const text = given.trim().toLowerCase()
  if (!/\d|now|today|tomorrow|yesterday|allballs|epoch.|infinity./.test(text)) return undefined
  const parts = MOMENT.exec(text) ?? []
  const part = (from: number, to: number, make: typeof dayAt): number | undefined => {
    const [first, second = 0, third = 0] = parts.slice(from, to).filter(Boolean).map(Number)
    if (first === undefined) return undefined
    return (
      make(first, second, third) ?? raise('22008', `date/time field value out of range: "${given}"`)
    )
  }
  const found = { dayMs: part(1, 7, dayAt), clockMs: part(7, 10, clockAt) }
  if (found[needed] === undefined)
    unmodelled(`a ${needed === 'dayMs' ? 'timestamp' : 'time'} in the form '${given}'`)
  return {
    dayMs: found.dayMs ?? 0,
    clockMs: found.clockMs ?? 0,
    zone: zoneIn(parts[10], parts[11], ofSession),
  }
}

export const dateIn = (text: string): number | undefined =>
  wordIn(text) ?? momentIn(text, 'dayMs')?.dayMs

export const timeIn = (text: string): number | undefined => momentIn(text, 'clockMs')?.clockMs

/** `zone` is for a text that names none. Without it, the zone of the text is ignored, as for the type `timestamp`. */
export const timestampIn = (text: string, zone?: TimeZone): number | undefined => {
  const moment = momentIn(text, 'dayMs', zone)
  if (moment === undefined) return wordIn(text)
  const localMs = moment.dayMs + moment.clockMs
  return inMicros(zone === undefined ? localMs : fromLocal(moment.zone ?? zone, localMs))
}

/** The units of intervals with their spellings. */
export const UNITS = {
  microsecond: [/^(?:us|usecs?|useconds?|microseconds?)$/, [0, 0, 0.001]],
  millisecond: [/^(?:ms|msecs?|mseconds?|milliseconds?)$/, [0, 0, 1]],
  second: [/^(?:s|secs?|seconds?)$/, [0, 0, 1_000]],
  minute: [/^(?:m|mins?|minutes?)$/, [0, 0, 60_000]],
  hour: [/^(?:h|hrs?|hours?)$/, [0, 0, 3_600_000]],
  day: [/^(?:d|days?)$/, [0, 1, 0]],
  week: [/^(?:w|weeks?)$/, [0, 7, 0]],
  month: [/^(?:mons?|months?)$/, [1, 0, 0]],
  quarter: [/^(?:qtr|quarter)$/, [3, 0, 0]],
  year: [/^(?:y|yrs?|years?)$/, [12, 0, 0]],
  decade: [/^(?:decs?|decades?)$/, [120, 0, 0]],
  century: [/^(?:c|cent|century|centuries)$/, [1_200, 0, 0]],
  millennium: [/^(?:mils?|millennium|millennia)$/, [12_000, 0, 0]],
} as const satisfies Record<string, readonly [RegExp, Span]>

export type Unit = keyof typeof UNITS

export const unitNamed = (word: string): Unit | undefined =>
  (Object.keys(UNITS) as Unit[]).find((unit) => UNITS[unit][0].test(word.toLowerCase()))

const PART =
  /\s*([+-]?)(?:(\d+):([0-5]?\d)(?::([0-5]?\d(?:\.\d+)?))?|(\d{1,15}(?:\.\d*)?|\.\d+)\s*([a-z]+|$)),?/gy

/** Rewrites `P1DT2H` of ISO 8601 and `1 02:00` with the usual units. */
const withUnits = (text: string): string => {
  const [, date, time = ''] = /^P((?:-?[\d.]+[YMWD])*)(?:T((?:-?[\d.]+[HMS])*))?$/.exec(text) ?? []
  if (date !== undefined) return (date.replace('M', 'mon') + time).toLowerCase()
  return text
    .toLowerCase()
    .replace(/^@/, '')
    .replace(/(?<=\d)(?=\s+[+-]?\d+:)/, 'd')
}

export const intervalIn = (given: string): string | undefined => {
  if (!/\d|infinity|^P/i.test(given)) return undefined
  const text = withUnits(given.trim())
  const used: Unit[] = []
  let span: Span = [0, 0, 0]
  let end = 0
  for (const [all, sign, hours, minutes, seconds = 0, count, word] of text.matchAll(PART)) {
    const unit = unitNamed(word || 'second')
    if (unit === undefined || unit === 'quarter') break
    used.push(...(count === undefined ? (['hour', 'minute', 'second'] as const) : [unit]))
    const one: Span =
      count === undefined ? [0, 0, offsetIn(`${hours}:${minutes}:${seconds}`)] : UNITS[unit][1]
    const part = scaled(one, Number(`${sign}${count ?? 1}`))
    span = sumOf(span, one[0] > 1 ? [Math.round(part[0]), 0, 0] : spanOf(intervalOf(part)))
    end += all.length
  }
  const rest = text.slice(end).trim()
  if (end === 0 || (rest !== '' && rest !== 'ago') || new Set(used).size < used.length)
    return unmodelled(`an interval in the form '${given}'`)
  return intervalOf(scaled(span, rest === 'ago' ? -1 : 1))
}

/** The value of the setting TimeZone as SHOW prints it. Hours or an interval are east of Greenwich, and get a name in the form of POSIX. */
export const zoneSettingIn = (text: string): string => {
  const interval = /^interval\s*'(.*)'$/i.exec(text)?.[1]
  if (interval === undefined && !/^[+-]?\d+(?:\.\d*)?$/.test(text)) {
    sessionZone(text)
    if (text.length <= 3 || /^[^/]*\d/.test(text)) return text.toUpperCase()
    if (/[A-Z]/.test(text)) return text
    return text.replace(/(?<![a-z])(?:utc|gmt|us\b|[a-z])/g, (start) => start.toUpperCase())
  }
  const [months, days, ms] = spanOf(intervalIn(interval ?? `${text} h`) ?? '')
  if (months !== 0 || days !== 0 || Math.abs(ms) > DAY_MS) unmodelled(`the time zone ${text}`)
  const offset = offsetText(Math.trunc(ms / 1_000) * 1_000)
  return `<${offset}>${ms < 0 ? '+' : '-'}${offset.slice(1)}`
}
