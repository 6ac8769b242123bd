/** Stands in for real code that another thread has loaded. A thread that only plans and reports then need not load it again. */

import type { AnyLock } from '#algorithms'
import { withoutTraps } from '../traps/traps.ts'

/** A lock as plain data, with the files that it uses. */
export interface LockOutline {
  readonly fields: unknown
  readonly results: Fields
  readonly files: readonly string[]
}

type Fields = Readonly<Record<string, unknown>>

/** Real code has no parameters, so each of these functions has only one result. */
const CONSTANT = ['services', 'gives', 'leaseMs', 'holdMaxMs'] as const
/** Takes the place of a function. */
const FUNCTION = '\0function'

/** A copy of nested objects in which all other values are replaced. */
const mapLeaves = (
  value: unknown,
  replace: (leaf: unknown, path: readonly string[]) => unknown,
  path: readonly string[] = [],
): unknown => {
  const inner = (one: unknown, key: number | string) =>
    mapLeaves(one, replace, [...path, String(key)])
  if (Array.isArray(value)) return value.map(inner)
  return Object.prototype.toString.call(value) === '[object Object]'
    ? Object.fromEntries(
        Object.entries(value as Fields).map(([key, one]) => [key, inner(one, key)]),
      )
    : replace(value, path)
}

export const outlineLock = (lock: AnyLock, files: readonly string[]): LockOutline => ({
  fields: mapLeaves(lock, (leaf) => (typeof leaf === 'function' ? FUNCTION : leaf)),
  results: Object.fromEntries(CONSTANT.map((name) => [name, lock[name]?.({})])),
  files,
})

/** A lock that becomes the result of `load` before its first run, or when any of its code is called. */
export const standInFor = ({ fields, results }: LockOutline, load: () => AnyLock): AnyLock => {
  const loadHere = (): void => {
    if (standIn.realCode.hooks.load !== undefined) Object.assign(standIn, withoutTraps(load))
  }
  const functionAt = (path: readonly string[]) =>
    function (this: unknown, ...given: readonly unknown[]): unknown {
      if (Object.hasOwn(results, path.join())) return results[path.join()]
      loadHere()
      const real = path.reduce((owner: unknown, key) => (owner as Fields)[key], standIn)
      return Reflect.apply(real as Function, this, given)
    }
  const standIn = mapLeaves(fields, (leaf, path) =>
    leaf === FUNCTION ? functionAt(path) : leaf,
  ) as AnyLock & Required<Pick<AnyLock, 'realCode'>>
  Object.assign(standIn.realCode.hooks, { load: loadHere })
  return standIn
}
