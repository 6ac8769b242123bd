/** Local time in a simulated process: it follows `process.env.TZ`, is UTC without it, and never depends on the zone of the host. */

import { currentProcess, host } from './environment.ts'

const RealDate = Date
const { DateTimeFormat } = Intl

const UNKNOWN_ZONE = {
  because: 'names no time zone that locksim models',
  instead: 'a name such as Europe/Berlin',
}

/** The name of the zone of the running process. */
export const zoneName = (): string => {
  // A plain read would count as one of the program, which then seems to need the variable.
  const given: unknown = Object.getOwnPropertyDescriptor(currentProcess().env, 'TZ')?.value
  const name = typeof given === 'string' ? given.replace(/^:/, '') : ''
  return /^(?:|undefined|UTC0|\/etc\/localtime)$/.test(name) ? 'UTC' : name
}

const zone = () =>
  host.timeZoneNamed(zoneName()) ?? host.refuse(`Date with TZ=${zoneName()}`, UNKNOWN_ZONE)

/** The instant at which the local clocks show what those in UTC show at `localMs`. */
export const fromLocal = (localMs: number): number => host.instantIn(zone(), localMs, 'earlier')

const msOf = (date: Date): number => RealDate.prototype.getTime.call(date)

/** A date whose fields in UTC are the local fields of this one. */
const shifted = (date: Date): Date => new RealDate(msOf(date) + zone()(msOf(date)))

/** A zone by its name, or an offset after a time. */
const ZONED = /(?<![a-z])(?:Z|UTC?|GMT|[ECMP][SD]T)\b|:[\d.]+\s*(?:[AP]M\s*)?[+-]\d/i
/** These are in UTC. */
const ISO_DATE = /^(?:[+-]\d\d)?\d{4}(?:-\d\d){0,2}$/

/** `Date.parse`. */
export const parse = (given: unknown): number => {
  const text = String(given)
  if (ISO_DATE.test(text) || ZONED.test(text.replace(/\(.*\)/, ''))) return RealDate.parse(text)
  return fromLocal(RealDate.parse(/\dT\d/i.test(text) ? `${text}Z` : `${text} UTC`))
}

const FIELDS = ['FullYear', 'Month', 'Date', 'Hours', 'Minutes', 'Seconds', 'Milliseconds'] as const

const getter = (field: (typeof FIELDS)[number] | 'Day') =>
  function get(this: Date): number {
    return shifted(this)[`getUTC${field}`]()
  }

const setter = (field: (typeof FIELDS)[number]) =>
  function set(this: Date, ...values: [number]): number {
    return RealDate.prototype.setTime.call(
      this,
      fromLocal(shifted(this)[`setUTC${field}`](...values)),
    )
  }

const minutesAhead = (date: Date): number => Math.trunc((msOf(shifted(date)) - msOf(date)) / 60_000)

/** `Central European Summer Time`. */
const longZoneName = (date: Date): string | undefined => {
  const timeZone = zoneName()
  // The usual case, for which a formatter would take longer than a run.
  if (timeZone === 'UTC') return 'Coordinated Universal Time'
  const format = new DateTimeFormat('en-US', { timeZone, timeZoneName: 'long' })
  return format.formatToParts(date).at(-1)?.value
}

/** Both from `Thu, 17 Dec 2026 22:30:00 GMT`. */
const dateText = (date: Date): string => {
  const [weekday, day, month, year] = shifted(date).toUTCString().split(/,? /)
  return `${weekday} ${month} ${day} ${year}`
}

const timeText = (date: Date): string => {
  const time = shifted(date).toUTCString().split(' ')[4]
  const minutes = minutesAhead(date)
  const digits = String(Math.abs(Math.trunc(minutes / 60) * 100 + (minutes % 60))).padStart(4, '0')
  return `${time} GMT${minutes < 0 ? '-' : '+'}${digits} (${longZoneName(date)})`
}

const printer = (...parts: readonly ((date: Date) => string)[]) =>
  function print(this: Date): string {
    return Number.isNaN(msOf(this)) ? 'Invalid Date' : parts.map((part) => part(this)).join(' ')
  }

/** The methods of a date that depend on the time zone, but not on the language. */
export const LOCAL_METHODS: Readonly<Record<string, unknown>> = {
  ...Object.fromEntries(FIELDS.map((field) => [`get${field}`, getter(field)])),
  ...Object.fromEntries(FIELDS.map((field) => [`set${field}`, setter(field)])),
  getDay: getter('Day'),
  getYear(this: Date) {
    return this.getFullYear() - 1900
  },
  setYear(this: Date, year: number) {
    return this.setFullYear(new RealDate(RealDate.UTC(year)).getUTCFullYear())
  },
  getTimezoneOffset(this: Date) {
    return 0 - minutesAhead(this)
  },
  toDateString: printer(dateText),
  toTimeString: printer(timeText),
  toString: printer(dateText, timeText),
}
