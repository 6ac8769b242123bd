/** Read-only views of the servers' data: a lock whose `holders` changes the data would change the run. */

import { SimulationError } from '#sim'
import { isLock, isRealCode } from '#algorithms'
import type { AnyAlgorithm } from '#algorithms'
import { changedLock } from '../../engine/plan/changed-lock.ts'

const CHANGES: readonly (string | symbol)[] = [
  ...['set', 'add', 'delete', 'clear'],
  ...['push', 'pop', 'shift', 'unshift', 'splice', 'sort', 'reverse', 'fill', 'copyWithin'],
]

const refuse = (what: string): never => {
  throw new SimulationError(
    `its holders(), waiting() or invariant() changes the servers' data (${what}); it may only read them, so copy an array before sorting it`,
  )
}

const isObject = (value: unknown): value is object =>
  (typeof value === 'object' && value !== null) || typeof value === 'function'

const isIterator = (value: object): value is IterableIterator<unknown> =>
  Symbol.iterator in value && typeof (value as { next?: unknown }).next === 'function'

// One proxy per object, so that comparisons still work.
const wrapped = new WeakMap<object, object>()
const originals = new WeakMap<object, object>()

function* eachReadOnly(values: Iterable<unknown>): Generator {
  for (const value of values) yield readOnly(value)
}

const isChanging = (owner: object, key: string | symbol): boolean =>
  (Array.isArray(owner) || owner instanceof Map || owner instanceof Set) && CHANGES.includes(key)

/** Wraps a method so that it changes nothing, and returns the servers' data only as read-only values. */
const method = (owner: object, key: string | symbol, found: object): unknown =>
  new Proxy(found as () => unknown, {
    apply(target, self, given: unknown[]) {
      if (isChanging(owner, key)) refuse(`.${String(key)}()`)
      // A method of an array works on the proxy, so it gets read-only entries, and a copy that it makes may be changed.
      if (Array.isArray(owner)) return Reflect.apply(target, self, given) as unknown
      const answer = Reflect.apply(target, owner, given.map(wrapCallback)) as unknown
      return isObject(answer) && isIterator(answer) ? eachReadOnly(answer) : readOnly(answer)
    },
  })

/** Also makes the arguments of callbacks read-only, as in `forEach` of a map. */
const wrapCallback = (value: unknown): unknown => {
  if (typeof value === 'function') {
    return (...handed: unknown[]): unknown =>
      (value as (...given: unknown[]) => unknown)(...handed.map((one) => readOnly(one)))
  }
  return isObject(value) ? (originals.get(value) ?? value) : value
}

const isFixed = (owner: object, key: string | symbol): boolean => {
  const descriptor = Reflect.getOwnPropertyDescriptor(owner, key)
  return descriptor?.configurable === false && descriptor.writable === false
}

/** A read-only view of a value. */
const readOnly = <Value>(value: Value): Value => {
  if (!isObject(value) || originals.has(value)) return value
  const before = wrapped.get(value)
  if (before !== undefined) return before as Value
  const proxy = new Proxy<object>(value, {
    get(owner, key) {
      // A getter that knows private fields, and a map's size, need the object itself.
      const found = Reflect.get(owner, key, owner) as unknown
      if (typeof found === 'function') return method(owner, key, found)
      return isFixed(owner, key) ? found : readOnly(found)
    },
    set: (_owner, key) => refuse(`${String(key)} = …`),
    defineProperty: (_owner, key) => refuse(`${String(key)} = …`),
    deleteProperty: (_owner, key) => refuse(`delete ${String(key)}`),
    setPrototypeOf: () => refuse('its prototype'),
  })
  wrapped.set(value, proxy)
  originals.set(proxy, value)
  return proxy as Value
}

/** The same lock with read-only views of the servers. This is much slower, so campaigns do not use it. */
export const withReadOnlyViews = (algorithm: AnyAlgorithm): AnyAlgorithm => {
  // Real code does not see the servers' data.
  if (!isLock(algorithm) || isRealCode(algorithm)) return algorithm
  const { doorway } = algorithm
  return changedLock(algorithm, {
    holders: (views, lock, parameters) => algorithm.holders(readOnly(views), lock, parameters),
    ...(algorithm.invariant && {
      invariant: (views, ...rest) => algorithm.invariant?.(readOnly(views), ...rest),
    }),
    ...(doorway && {
      doorway: {
        name: doorway.name,
        waiting: (views, lock, parameters) => doorway.waiting(readOnly(views), lock, parameters),
      },
    }),
  })
}
