/** Finds the lock in a module of the user: the class, object or functions, and the methods that acquire and release it. */

import { isWork, OPTIONS } from './arguments.ts'
import { functionParameters, returnedFieldsOf } from './function-signature.ts'
import type { Parameter, AnyFunction } from './function-signature.ts'
import { constructorParametersOf, usedParametersOf } from './parameter-use.ts'

/** A method or a function. */
export interface Method {
  readonly name: string
  readonly parameters: readonly Parameter[]
  /** Fields of the objects that it returns, as far as its source shows them. */
  readonly returned: ReadonlySet<string>
}

/** An export that is a lock, or makes one. */
export interface Source {
  /** The name of the export. For functions, the names of the methods are those of the exports. */
  readonly exportName: string
  /** A factory is a function that makes an object. */
  readonly kind: 'class' | 'factory' | 'object' | 'functions'
  /** The parameters of the constructor or factory. */
  readonly made: readonly Parameter[]
}

export interface FoundLock extends Source {
  readonly acquire: Method
  /** Undefined if the value returned by `acquire` is released instead. */
  readonly release: Method | undefined
  /** Whether `acquire` takes a callback, and releases the lock after it. */
  readonly isAround: boolean
  /** Whether the methods take a Node-style callback instead of returning a promise. `parameters` do not contain it. */
  readonly callsBack: boolean
  /** The method that a program calls once before it uses the lock, such as `connect`. */
  readonly start: string | undefined
  /** The method that creates its table, unless the lock calls it itself. */
  readonly createsTable: string | undefined
}

/** Methods by name, as a value or as source text. */
type Methods = ReadonlyMap<string, AnyFunction | string>

type Class = AnyFunction & { readonly prototype: object }

type Exports = Readonly<Record<string, unknown>>

/** From the clearest name to the vaguest. */
const ACQUIRE = [
  /^acquire$/i,
  /^(?:acquire|obtain|get|take|create)_?lock$/i,
  /^lock$/i,
  /^try_?(?:acquire|lock)/i,
  /^(?:with|using|run|in)_?(?:the_?)?lock$|^using$|^run_?(?:exclusive(?:ly)?|once|alone|locked)$/i,
  /^(?:acquire|obtain|take|with)\w+lock$/i,
  /^default$/,
]
const RELEASE = [
  /^release$/i,
  /^(?:release|free|drop)_?lock$/i,
  /^unlock$/i,
  /^free$/i,
  /^(?:release|free|drop)\w+lock$/i,
]
const CREATES_TABLE =
  /^(?:set_?up|migrate|install|(?:create|ensure|init|setup)_?\w*(?:tables?|schema))$/i
const START = /^(?:connect|init|initiali[sz]e|onModuleInit)$/
/** Exports that replace the lock in tests. */
const STAND_IN = /fake|mock|noop|memory/i
const FACTORY = /^(?:create|make|new|build|get)_?\w*lock|^default$/i

const methodsOf = (value: object): Methods => {
  const methods = new Map<string, AnyFunction>()
  for (
    let at: object | null = value;
    at !== null && Object.getPrototypeOf(at) !== null;
    at = Object.getPrototypeOf(at) as object | null
  ) {
    for (const [name, { value: method }] of Object.entries(Object.getOwnPropertyDescriptors(at))) {
      if (typeof method === 'function' && !methods.has(name))
        methods.set(name, method as AnyFunction)
    }
  }
  return methods
}

const firstNamed = (
  methods: Methods,
  patterns: readonly RegExp[],
  parametersOf = usedParametersOf,
): Method | undefined => {
  for (const pattern of patterns) {
    for (const [name, method] of methods) {
      if (!pattern.test(name)) continue
      return { name, parameters: parametersOf(method), returned: returnedFieldsOf(method) }
    }
  }
  return undefined
}

/** The object in the name of a function: `OrderLock` in `acquireOrderLock`. */
const objectOf = (name: string): string => name.replace(/^[a-z]+/, '')

const releaseFor = (acquire: Method, methods: Methods): Method | undefined => {
  const counterparts = [...methods].filter(([name]) => objectOf(name) === objectOf(acquire.name))
  return (
    firstNamed(new Map(counterparts), RELEASE, functionParameters) ??
    firstNamed(methods, RELEASE, functionParameters)
  )
}

/** A method that starts the lock, unless the lock calls it itself. */
const startIn = (methods: Methods, name: RegExp): string | undefined => {
  const start = firstNamed(methods, [name])
  if (start === undefined || start.parameters.some(({ isOptional }) => !isOptional))
    return undefined
  const isCalled = [...methods.values()].some((method) =>
    String(method).includes(`this.${start.name}(`),
  )
  return isCalled ? undefined : start.name
}

/** Options before the callback are always passed, or the callback would take their place. */
const withoutCallback = (method: Method): Method => ({
  ...method,
  parameters: method.parameters
    .filter((parameter) => !isWork(parameter))
    .map((parameter) =>
      OPTIONS.test(parameter.name) ? { ...parameter, isOptional: false } : parameter,
    ),
})

/** The callback is always passed, even if it is optional. */
const withWork = (method: Method): Method => ({
  ...method,
  parameters: method.parameters.map((parameter) =>
    isWork(parameter) ? { ...parameter, isOptional: false } : parameter,
  ),
})

const lockIn = (methods: Methods, source: Source): FoundLock | undefined => {
  const acquire = firstNamed(methods, ACQUIRE)
  if (acquire === undefined) return undefined
  const release = releaseFor(acquire, methods)
  const [start, createsTable] =
    source.kind === 'functions' ? [] : [START, CREATES_TABLE].map((name) => startIn(methods, name))
  // Releasing runs no work, so this function is a Node-style callback.
  if (release?.parameters.some(isWork) === true) {
    return {
      ...source,
      acquire: withoutCallback(acquire),
      release: withoutCallback(release),
      isAround: false,
      callsBack: true,
      start,
      createsTable,
    }
  }
  const isAround = acquire.parameters.some(isWork)
  return {
    ...source,
    acquire: withWork(acquire),
    release: isAround ? undefined : release,
    isAround,
    callsBack: false,
    start,
    createsTable,
  }
}

const isClass = (value: unknown): value is Class =>
  typeof value === 'function' &&
  (String(value).startsWith('class') ||
    // A constructor function with methods in its prototype.
    Object.getOwnPropertyNames(value.prototype ?? {}).length > 1)

/** A function in a field, which the prototype does not have: `acquire = async (name) => …`. */
const FIELD = /([\w$]+)\s*=\s*((?:async\s*)?(?:\(|[\w$]+\s*=>)[^\n]*)/g

const methodsOfClass = (value: Class): Methods =>
  new Map([
    ...[...String(value).matchAll(FIELD)].map(([, name = '', text = '']) => [name, text] as const),
    ...methodsOf(value.prototype),
  ])

/** The exports of a module. A value that has several names is listed once, if possible not as `default`. */
const entriesOf = (exports: Exports): readonly (readonly [string, unknown])[] => {
  const entries = Object.entries(exports).filter(([name]) => name !== '__esModule')
  return entries.filter(
    ([name, value]) =>
      name !== 'default' || !entries.some(([other, same]) => other !== name && same === value),
  )
}

const functionsOf = (exports: Exports): Methods =>
  new Map(
    entriesOf(exports).flatMap(([name, value]) =>
      typeof value === 'function' && !isClass(value) ? [[name, value as AnyFunction] as const] : [],
    ),
  )

/** The lock in one export, if there is one. */
const lockFrom = (exportName: string, value: unknown): FoundLock | undefined => {
  const object = { exportName, kind: 'object', made: [] } as const
  if (isClass(value)) {
    const made = constructorParametersOf(value)
    return (
      lockIn(methodsOfClass(value), { exportName, kind: 'class', made }) ??
      // Its static methods.
      lockIn(methodsOf(value), object)
    )
  }
  return typeof value === 'object' && value !== null ? lockIn(methodsOf(value), object) : undefined
}

/** Finds the lock among the exports of a module; undefined if there is none. */
export const findLock = (exports: Exports): FoundLock | undefined => {
  const locks = entriesOf(exports).flatMap(([name, value]) => lockFrom(name, value) ?? [])
  // Prefers a real one, and then one that has a method to release it.
  const rankOf = ({ exportName, release }: FoundLock): number =>
    2 * Number(STAND_IN.test(exportName)) + Number(release === undefined)
  const [best] = locks.toSorted((one, other) => rankOf(one) - rankOf(other))
  return best ?? lockIn(functionsOf(exports), { exportName: '', kind: 'functions', made: [] })
}

/** A function of a module that may create a lock. Only a call shows whether it does. */
export const factoryOf = (exports: Exports): Source | undefined => {
  const factory = firstNamed(functionsOf(exports), [FACTORY])
  if (factory === undefined) return undefined
  // `(...args) => new Lock(...args)` shows nothing. Most constructors take the client first.
  const made = factory.parameters.map((parameter, index) =>
    index === 0 && parameter.name === 'args' ? { ...parameter, name: 'redis' } : parameter,
  )
  return { exportName: factory.name, kind: 'factory', made }
}
