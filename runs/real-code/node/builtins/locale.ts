/** Language and time zone of simulated processes: always American English, and the zone of their `TZ`. */

import { outside } from './environment.ts'
import { LOCAL_METHODS, zoneName } from './local-time.ts'

const LOCALE = 'en-US'

const withZone = (options?: Intl.DateTimeFormatOptions): object => ({
  ...options,
  timeZone: options?.timeZone ?? zoneName(),
})

type Method = (this: unknown, ...given: readonly unknown[]) => unknown

const methodOf = (owner: object, key: string): Method => Reflect.get(owner, key) as Method

/** Adds a default locale, and default options if given, to a method. */
const withLocale = (owner: object, key: string, complete = (options?: object) => options): void => {
  const method = methodOf(owner, key)
  Object.defineProperty(owner, key, {
    configurable: true,
    writable: true,
    value(this: unknown, locale: unknown = LOCALE, given?: object) {
      return method.call(this, locale, complete(given))
    },
  })
}

const fixDates = (dates: object): void => {
  for (const [key, value] of Object.entries(LOCAL_METHODS)) {
    Object.defineProperty(dates, key, { configurable: true, writable: true, value })
  }
  for (const key of ['toLocaleString', 'toLocaleDateString', 'toLocaleTimeString']) {
    withLocale(dates, key, withZone)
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
      key === 'DateTimeFormat' ? withZone(options as object) : options,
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
