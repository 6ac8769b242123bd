/** `to_char` of timestamps (manual, functions-formatting). */

import { unmodelled } from '../errors.ts'
import { pure, stable } from '../values/overloads.ts'
import type { Functions } from '../values/overloads.ts'
import { offsetText, timeOfDay } from '../values/times.ts'
import { clockFields, dayFields } from './time-fields.ts'

const MONTHS =
  'January February March April May June July August September October November December'.split(' ')
const DAYS = 'Sunday Monday Tuesday Wednesday Thursday Friday Saturday'.split(' ')

/** What each pattern prints, and the width to which that is filled. */
const patternsOf = (
  ms: number,
  offsetMs: number,
): Readonly<Record<string, readonly [number | string, number?]>> => {
  const { year, month, day, dow, doy, isodow, isoyear, week, quarter, century } = dayFields(ms)
  const { hour, minute, microsecond } = clockFields(timeOfDay(ms))
  const [monthName = '', dayName = ''] = [MONTHS[month - 1], DAYS[dow]]
  const fraction = String(microsecond % 1_000_000).padStart(6, '0')
  const [half, offset, seconds] = [
    hour < 12 ? 'AM' : 'PM',
    offsetText(offsetMs),
    Math.floor(timeOfDay(ms) / 1_000),
  ]
  return {
    YYYY: [year, 4],
    YYY: [year % 1_000, 3],
    YY: [year % 100, 2],
    Y: [year % 10],
    IYYY: [isoyear, 4],
    IYY: [isoyear % 1_000, 3],
    IY: [isoyear % 100, 2],
    I: [isoyear % 10],
    CC: [century, 2],
    Q: [quarter],
    MM: [month, 2],
    MONTH: [monthName, 9],
    MON: [monthName.slice(0, 3)],
    IW: [week, 2],
    WW: [Math.ceil(doy / 7), 2],
    W: [Math.ceil(day / 7)],
    DDD: [doy, 3],
    DD: [day, 2],
    D: [dow + 1],
    ID: [isodow],
    DAY: [dayName, 9],
    DY: [dayName.slice(0, 3)],
    HH24: [hour, 2],
    HH12: [hour % 12 || 12, 2],
    HH: [hour % 12 || 12, 2],
    AM: [half],
    PM: [half],
    MI: [minute, 2],
    SS: [seconds % 60, 2],
    SSSS: [seconds],
    SSSSS: [seconds],
    MS: [fraction.slice(0, 3)],
    FF3: [fraction.slice(0, 3)],
    US: [fraction],
    FF6: [fraction],
    OF: [offset.slice(0, 6)],
    TZH: [offset.slice(0, 3)],
    TZM: [offset.slice(4, 6) || '00'],
  }
}

/** All that PostgreSQL has, each before those with which it begins. */
const NAMES =
  'A\\.[DM]\\.|B\\.C\\.|P\\.M\\.|A[DM]|BC|CC|DA?Y|D{1,3}|FF[1-6]|F[MX]|HH(?:24|12)?|IDDD|I[DW]|IY{0,3}|J|M[IMS]|MON(?:TH)?|OF|[PRT]M|Q|S{4,5}|SS|TZ[HM]?|US|WW?|Y,YYY|Y{1,4}'
const PATTERN = new RegExp(
  `(FM|fm)?((?:Da?y|Mon(?:th)?|${NAMES}|${NAMES.toLowerCase()})(?:TH|th|SP)?)|"((?:\\\\.|[^"])*)"?|\\\\"`,
  'g',
)

const inCaseOf = (pattern: string, text: string): string => {
  if (pattern === pattern.toUpperCase()) return text.toUpperCase()
  return pattern === pattern.toLowerCase() ? text.toLowerCase() : text
}

const formatted = (ms: number, template: string, offsetMs = 0): string | null => {
  if (!Number.isFinite(ms) || template === '') return null
  const patterns = patternsOf(ms + offsetMs, offsetMs)
  return template.replace(PATTERN, (_, unfilled?: string, name?: string, quoted: string = '"') => {
    if (name === undefined) return quoted.replace(/\\(.)/g, '$1')
    const [value, width = 0] =
      patterns[name.toUpperCase()] ?? unmodelled(`the pattern ${name} of to_char()`)
    const least = unfilled === undefined ? width : 0
    return typeof value === 'number'
      ? String(value).padStart(least, '0')
      : inCaseOf(name, value).padEnd(least)
  })
}

export const FORMAT_FUNCTIONS: Functions = {
  to_char: [
    pure(['interval', 'text'], 'text', () => unmodelled('to_char() of a time or an interval')),
    pure(['timestamp', 'text'], 'text', formatted),
    stable(['timestamptz', 'text'], 'text', ({ zone }, ms, template) =>
      formatted(ms, template, zone()(ms)),
    ),
  ],
}
