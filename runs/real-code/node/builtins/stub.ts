/** Stubs: modules whose exports accept every use, and do nothing but run the code that they wrap. */

import { stubText } from './stub-mark.ts'

type Call = (this: unknown, ...given: readonly unknown[]) => unknown

/** Functions that call their callback at once, and return its result. */
const WRAPPER =
  /^(?:with|run|trace|span|activate|measure|time|runInAsyncScope|continueTrace|suppressTracing|capture(?:Async)?Func|(?:start|with|run|in)\w*(?:Span|SpanManual|Scope|Context|Trace|Segment|Transaction|Monitor))$/
/** Functions that keep their callback for an event, which never comes. */
const LISTENER =
  /^(?:on|once|off|add|remove|prepend|p?subscribe|listen|register|use|watch|schedule|process|consume|catch)(?:[A-Z]|$)/

const stubs = new WeakSet<object>()

const isClass = (value: unknown): value is Call =>
  typeof value === 'function' &&
  Object.getOwnPropertyDescriptor(value, 'prototype')?.writable === false

const isCallback = (value: unknown): value is Call =>
  typeof value === 'function' && !stubs.has(value) && !isClass(value)

/** Whether these are the arguments of a standard decorator, or of a legacy one for a member or a parameter. */
const isDecorating = (given: readonly unknown[]): boolean => {
  const [target, key] = given
  if (typeof key === 'object') return key !== null && 'addInitializer' in key
  return isClass(target)
    ? given.length === 3
    : given.length > 1 && Object.hasOwn(Object(target) as object, 'constructor')
}

const resultOf = (key: string, name: string, given: readonly unknown[]): unknown => {
  if (isDecorating(given)) return undefined
  const [first] = given
  if (given.length === 1 && isClass(first)) {
    // `@Injectable` must return the class, `@Inject(Class)` a decorator, and `schemaOf(Class)` a stub.
    return name === ''
      ? first
      : new Proxy(first, {
          apply: (_, __, next: unknown[]) => resultOf(key, '', next),
          get: (own, member): unknown =>
            member in own ? Reflect.get(own, member) : memberOf(key, member),
        })
  }
  const callback = LISTENER.test(name) ? undefined : given.findLast(isCallback)
  return callback !== undefined && WRAPPER.test(name)
    ? callback(makeStub(key), makeStub(key))
    : makeStub(key, '', callback)
}

const memberOf = (key: string, name: string | symbol, wrapped?: Call): unknown => {
  if (name === '__esModule') return true
  if (name === Symbol.toPrimitive || name === 'toString' || name === 'toJSON')
    return () => stubText(key)
  if (name === Symbol.hasInstance || name === Symbol.dispose) return () => false
  if (name === Symbol.iterator) return () => [].values()
  if (typeof name === 'symbol') return undefined
  if (wrapped === undefined) return name === 'then' ? undefined : makeStub(key, name)
  return ['call', 'apply', 'bind'].includes(name)
    ? Reflect.get(Function.prototype, name)
    : makeStub(key, name)
}

/** The prototype for classes that extend a stub: it has every method. */
const prototypeFor = (key: string): object =>
  new Proxy(
    {},
    {
      get: (own, name, self): unknown =>
        name in own || typeof name === 'symbol' || name === 'toJSON'
          ? Reflect.get(own, name, self)
          : memberOf(key, name),
    },
  )

/**
 * Creates a stub.
 *
 * @param key the module that it replaces
 * @param name the property from which it was read
 * @param wrapped the callback of the unknown function that returned it, such as `wrap(fn)` or `retry(fn)`. It runs if the stub
 *   is called or awaited.
 */
export const makeStub = (key: string, name = '', wrapped?: Call): unknown => {
  const members = new Map<string | symbol, unknown>()
  if (wrapped !== undefined) {
    let result: Promise<unknown> | undefined
    const run = async (): Promise<unknown> => wrapped(makeStub(key))
    for (const method of ['then', 'catch', 'finally'] as const)
      members.set(method, (...given: unknown[]): unknown =>
        Reflect.apply(Reflect.get(Promise.prototype, method), (result ??= run()), given),
      )
  }
  // A bound function can be constructed, and has no fixed `prototype`.
  const stub: object = new Proxy(Object.bind(undefined), {
    get(own, member, self): unknown {
      if (Object.hasOwn(own, member) && member !== 'name') return Reflect.get(own, member, self)
      // A class that extends a stub keeps `instanceof`.
      if (self !== stub && typeof member === 'symbol') return Reflect.get(own, member, self)
      if (!members.has(member))
        members.set(
          member,
          member === 'prototype' ? prototypeFor(key) : memberOf(key, member, wrapped),
        )
      return members.get(member)
    },
    set: (own, member, value, self) => Reflect.set(own, member, value, self) || true,
    apply: (_, self, given: unknown[]) =>
      wrapped === undefined || isDecorating(given) || isClass(given[0])
        ? resultOf(key, name, given)
        : wrapped.apply(self, given),
    construct: (_, __, made) =>
      (made === stub ? makeStub(key) : Object.create(made.prototype as object)) as object,
  })
  stubs.add(stub)
  return stub
}
