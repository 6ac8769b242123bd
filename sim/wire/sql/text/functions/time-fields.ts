/** The fields of times: EXTRACT and `date_trunc` (manual, functions-datetime 9.9.1 and 9.9.2). */

import { UTC } from '../../../../kernel/index.ts'
import type { TimeZone } from '../../../../kernel/index.ts'
import { unmodelled } from '../errors.ts'
import { truncatedTo } from '../values/interval-fields.ts'
import { pure, stable } from '../values/overloads.ts'
import type { Functions, Overload } from '../values/overloads.ts'
import { unitNamed, UNITS } from '../values/time-input.ts'
import { calendarOf, epochMsOf, floorTo, spanOf, timeOfDay } from '../values/times.ts'
import type { Value } from '../../../../services/sql/values.ts'
import { fromLocal, toLocal, writtenZone } from '../values/zones.ts'
import { DAY_MS, daysUntil } from '../../../../services/sql/stored-dates.ts'

/** Those with a fraction are text, with all digits that EXTRACT gives. */
type Fields = Readonly<Record<string, Value>>

const inSeconds = (ms: number): string => (ms / 1_000).toFixed(6)

export const clockFields = (ms: number) => ({
  hour: Math.trunc(ms / 3_600_000),
  minute: Math.trunc(ms / 60_000) % 60,
  second: inSeconds(ms % 60_000),
  millisecond: (ms % 60_000).toFixed(3),
  microsecond: Math.round((ms % 60_000) * 1_000),
})

export const dayFields = (ms: number) => {
  const { days, year, month, day } = calendarOf(ms)
  const isodow = (((days % 7) + 10) % 7) + 1
  // A week belongs to the year of its Thursday.
  const thursday = calendarOf((days + 4 - isodow) * DAY_MS)
  return {
    year,
    month,
    day,
    isodow,
    dow: isodow % 7,
    doy: days - daysUntil(year * 12) + 1,
    isoyear: thursday.year,
    week: Math.floor((thursday.days - daysUntil(thursday.year * 12)) / 7) + 1,
    quarter: Math.ceil(month / 3),
    decade: Math.floor(year / 10),
    century: Math.ceil(year / 100),
    millennium: Math.ceil(year / 1_000),
  }
}

const JULIAN_1970 = 2_440_588

const dateFields = (ms: number): Fields => ({
  ...dayFields(ms),
  epoch: ms / 1_000,
  julian: ms / DAY_MS + JULIAN_1970,
})

const timestampFields = (ms: number): Fields => ({
  ...dayFields(ms),
  ...clockFields(timeOfDay(ms)),
  epoch: inSeconds(ms),
})

const zonedFields = (ms: number, offsetMs: number): Fields => ({
  ...timestampFields(ms + offsetMs),
  epoch: inSeconds(ms),
  timezone: offsetMs / 1_000,
  timezone_hour: clockFields(offsetMs).hour,
  timezone_minute: clockFields(offsetMs).minute,
})

const intervalFields = (interval: string): Fields => {
  const [months, days, ms] = spanOf(interval)
  return {
    ...clockFields(ms),
    day: days,
    week: Math.trunc(days / 7),
    month: months % 12,
    quarter: Math.trunc((months % 12) / 3) + (months < 0 ? -1 : 1),
    year: Math.trunc(months / 12),
    decade: Math.trunc(months / 120),
    century: Math.trunc(months / 1_200),
    millennium: Math.trunc(months / 12_000),
    epoch: inSeconds(epochMsOf([months, days, ms])),
  }
}

const extracting = (
  gives: 'numeric' | 'float8',
  ofDate: typeof dateFields,
): readonly Overload[] => {
  const pick = (name: string, fields: Fields): Value => {
    const field = unitNamed(name) ?? name.toLowerCase()
    if (!Object.hasOwn(fields, field)) return unmodelled(`the field ${name} of such a value`)
    const text = String(fields[field])
    return gives === 'numeric' ? text : Number(text)
  }
  return [
    pure(['text', 'date'], gives, (name, ms) => pick(name, ofDate(ms))),
    pure(['text', 'time'], gives, (name, ms) =>
      pick(name, { ...clockFields(ms), epoch: inSeconds(ms) }),
    ),
    pure(['text', 'timestamp'], gives, (name, ms) => pick(name, timestampFields(ms))),
    pure(['text', 'interval'], gives, (name, interval) => pick(name, intervalFields(interval))),
    stable(['text', 'timestamptz'], gives, ({ zone }, name, ms) =>
      pick(name, zonedFields(ms, zone()(ms))),
    ),
  ]
}

const noUnit = (name: string): never => unmodelled(`date_trunc() of such a value to '${name}'`)

/** Below a day, the result has the offset of the argument. So an hour that the clocks show twice stays two hours. */
const truncate = (name: string, utcMs: number, zone: TimeZone = UTC): number => {
  const unit = unitNamed(name) ?? noUnit(name)
  const [months, , stepMs] = UNITS[unit][1]
  if (!Number.isFinite(utcMs) || unit === 'microsecond') return utcMs
  const ms = toLocal(zone, utcMs)
  if (stepMs > 0) return floorTo(ms, stepMs) - zone(utcMs)
  if (months === 0) {
    const back = unit === 'week' ? dayFields(ms).isodow - 1 : 0
    return fromLocal(zone, floorTo(ms, DAY_MS) - back * DAY_MS)
  }
  // Centuries begin with their year 1.
  const first = months >= 1_200 ? 12 : 0
  return fromLocal(zone, daysUntil(floorTo(calendarOf(ms).months - first, months) + first) * DAY_MS)
}

const truncateInterval = (name: string, interval: string): string => {
  const unit = unitNamed(name)
  return unit === undefined || unit === 'week' ? noUnit(name) : truncatedTo(unit, interval)
}

export const FIELD_FUNCTIONS: Functions = {
  extract: extracting('numeric', dateFields),
  date_part: extracting('float8', timestampFields),
  date_trunc: [
    pure(['text', 'timestamp'], 'timestamp', truncate),
    pure(['text', 'interval'], 'interval', truncateInterval),
    stable(['text', 'timestamptz'], 'timestamptz', ({ zone }, name, ms) =>
      truncate(name, ms, zone()),
    ),
    stable(['text', 'timestamptz', 'text'], 'timestamptz', ({ zone }, name, ms, other) =>
      truncate(name, ms, writtenZone(other, zone())),
    ),
  ],
}
