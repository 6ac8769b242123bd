/** Language and time zone of simulated processes: always American English and UTC. */

import { outside } from './environment.ts'

const LOCALE = 'en-US'
const ZONE = { timeZone: 'UTC' }

type Method = (this: unknown, ...given: readonly unknown[]) => unknown

const methodOf = (owner: object, key: string): Method => Reflect.get(owner, key) as Method

/** Adds a default locale, and default options if given, to a method. */
const withLocale = (owner: object, key: string, options?: object): void => {
  const method = methodOf(owner, key)
  Object.defineProperty(owner, key, {
    configurable: true,
    writable: true,
    value(this: unknown, locale: unknown = LOCALE, given?: object) {
      return method.call(this, locale, options === undefined ? given : { ...options, ...given })
    },
  })
}

const LOCAL = /^(get|set)(?!Time|UTC|Year)/

/** The methods of a date that depend on the time zone. */
const fixDates = (dates: object): void => {
  for (const key of Object.getOwnPropertyNames(dates)) {
    if (!LOCAL.test(key)) continue
    Object.defineProperty(dates, key, {
      configurable: true,
      writable: true,
      value: methodOf(dates, key.replace(LOCAL, '$1UTC')),
    })
  }
  const utc = (date: unknown): string => methodOf(dates, 'toUTCString').call(date) as string
  const own = {
    getTimezoneOffset: () => 0,
    // From `Thu, 17 Dec 2026 22:30:00 GMT`.
    toDateString(this: unknown) {
      const [day = '', date = '', month = '', year = ''] = utc(this).split(' ')
      return year === '' ? utc(this) : `${day.slice(0, 3)} ${month} ${date} ${year}`
    },
    toTimeString(this: unknown) {
      const time = utc(this).split(' ')[4]
      return time === undefined ? utc(this) : `${time} GMT+0000 (Coordinated Universal Time)`
    },
    toString(this: Date) {
      return Number.isNaN(this.getTime())
        ? 'Invalid Date'
        : `${this.toDateString()} ${this.toTimeString()}`
    },
  }
  for (const [key, value] of Object.entries(own)) {
    Object.defineProperty(dates, key, { configurable: true, writable: true, value })
  }
  for (const key of ['toLocaleString', 'toLocaleDateString', 'toLocaleTimeString']) {
    withLocale(dates, key, ZONE)
  }
}

/** Formatters use the current time by default. */
const fixFormats = (formats: object): void => {
  const { get } = Object.getOwnPropertyDescriptor(formats, 'format') as { get: () => Method }
  Object.defineProperty(formats, 'format', {
    configurable: true,
    get(this: unknown) {
      const format = get.call(this)
      return (date: unknown = outside.wallMs()) => format(date)
    },
  })
  const formatToParts = methodOf(formats, 'formatToParts')
  Object.defineProperty(formats, 'formatToParts', {
    configurable: true,
    writable: true,
    value(this: unknown, date: unknown = outside.wallMs()) {
      return formatToParts.call(this, date)
    },
  })
}

const fixIntl = (): void => {
  for (const key of Object.getOwnPropertyNames(Intl)) {
    const Made = Reflect.get(Intl, key) as unknown
    if (typeof Made !== 'function' || !/^[A-Z]/.test(key)) continue
    const argumentsOf = ([locale = LOCALE, options]: readonly unknown[]): unknown[] => [
      locale,
      key === 'DateTimeFormat' ? { ...ZONE, ...(options as object) } : options,
    ]
    const value = new Proxy(Made, {
      apply: (target, self, given) => Reflect.apply(target, self, argumentsOf(given)) as unknown,
      construct: (target, given, newTarget) =>
        Reflect.construct(target, argumentsOf(given), newTarget) as object,
    })
    Object.defineProperty(Intl, key, { configurable: true, writable: true, value })
  }
}

/** Makes everything that depends on language or time zone the same everywhere. */
export const fixLocale = (): void => {
  fixFormats(Intl.DateTimeFormat.prototype)
  fixIntl()
  fixDates(Date.prototype)
  withLocale(Number.prototype, 'toLocaleString')
  withLocale(BigInt.prototype, 'toLocaleString')
  for (const key of ['toLocaleLowerCase', 'toLocaleUpperCase']) withLocale(String.prototype, key)
  const compare = methodOf(String.prototype, 'localeCompare')
  Object.defineProperty(String.prototype, 'localeCompare', {
    configurable: true,
    writable: true,
    value(this: unknown, other: unknown, locale: unknown = LOCALE, options?: unknown) {
      return compare.call(this, other, locale, options)
    },
  })
}
