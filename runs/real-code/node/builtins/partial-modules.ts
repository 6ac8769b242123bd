/** Modules of Node of which a simulated process can use only some functions; calls of others end the run. */

import type { Refusal } from '../outside.ts'
import { host } from './environment.ts'

/** The replacement for an unavailable function. It can also be constructed and extended. */
export const refused = (name: string, refusal: Refusal): (() => never) =>
  function refuse() {
    return host.refuse(name, refusal)
  }

/** An object whose methods are all unavailable. */
const closed = (name: string, refusal: Refusal): object =>
  new Proxy(
    {},
    {
      get: (_, key) => (typeof key === 'symbol' ? undefined : refused(`${name}.${key}()`, refusal)),
    },
  )

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null

/** Whether a value is a constant or a list of constants. */
const isData = (value: object): boolean => {
  const prototype = Object.getPrototypeOf(value) as object | null
  const isPlain =
    Array.isArray(value) || prototype === null || Object.getPrototypeOf(prototype) === null
  return isPlain && !Object.values(value).some((each) => typeof each === 'function')
}

interface Offer {
  /** Names of functions that are available unchanged. Constants always are. */
  readonly available?: readonly string[] | ((name: string) => boolean)
  /** Replacements with their own implementation. */
  readonly own?: object
  /** The reason why all others are refused. */
  readonly refusal: Refusal
}

const isAvailable = (available: Offer['available'], key: string): boolean =>
  typeof available === 'function' ? available(key) : (available ?? []).includes(key)

/** Creates a module of Node for simulated processes. */
export const partialModule = (name: string, { available, own = {}, refusal }: Offer): object => {
  const found = host.builtin(name)
  const made: Record<string, unknown> = {}
  for (const key of Object.keys(found)) {
    if (Object.hasOwn(own, key)) continue
    const value = Reflect.get(found, key) as unknown
    const path = `${name}.${key}`
    if (isAvailable(available, key)) made[key] = value
    else if (typeof value === 'function') made[key] = refused(`${path}()`, refusal)
    else made[key] = isObject(value) && !isData(value) ? closed(path, refusal) : value
  }
  return Object.assign(made, own)
}
