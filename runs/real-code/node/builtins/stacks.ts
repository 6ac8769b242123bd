/** Stacks that a program formats itself, as `source-map-support` does: they show the files of programs as these see them. */

import { host, outside } from './environment.ts'

type Site = NodeJS.CallSite
type Prepare = (error: Error, sites: readonly Site[]) => unknown

/** The file name of frames between those of the program. */
const ELSEWHERE = 'node:internal'
const PLACES = ['getFileName', 'getScriptNameOrSourceURL', 'toString']

const REAL = Symbol('real')

const isOfProgram = (site: Site): boolean => host.isLoaded(String(site.getFileName()))

/** The result of a method of a call site. */
const resultOf = (site: Site, name: string): unknown => {
  const result = (Reflect.get(site, name) as () => unknown).call(site)
  if (isOfProgram(site)) return typeof result === 'string' ? host.view().shownIn(result) : result
  if (PLACES.includes(name)) return ELSEWHERE
  return typeof result === 'boolean' ? result : null
}

let prototype: object | undefined

/** The methods of call sites. The engine does not allow to replace them. */
const prototypeFor = (site: Site): object => {
  const names = Object.getOwnPropertyNames(Object.getPrototypeOf(site))
  const methods = names.map((name) => [
    name,
    function (this: { readonly [REAL]: Site }) {
      return resultOf(this[REAL], name)
    },
  ])
  return Object.fromEntries(methods) as object
}

const shown = (site: Site): Site => {
  prototype ??= prototypeFor(site)
  return Object.create(prototype, { [REAL]: { value: site } }) as Site
}

const isShown = (site: Site): boolean => REAL in site

const prepared = new WeakSet<Prepare>()

const withShownSites = (prepare: Prepare): Prepare => {
  if (prepared.has(prepare)) return prepare
  const made: Prepare = (error, sites) => {
    if (sites.some(isShown)) return prepare(error, sites)
    // How many frames there are between those of the program depends on the version of Node.
    const some = sites.filter((site, index) => {
      const before = sites[index - 1]
      return isOfProgram(site) || before === undefined || isOfProgram(before)
    })
    return prepare(error, some.map(shown))
  }
  prepared.add(made)
  return made
}

/** The limit of frames while a new format is in use. The engine takes it as Node's 10, and no program sets this number. */
const RAISED = 10.5

const lowerLimit = (): void => {
  if (Error.stackTraceLimit === RAISED) Error.stackTraceLimit = 0
}

/**
 * Packages such as `callsites` set a format, create an error to find their caller, and restore the format. They expect
 * frames without asking for them. A format that stays gets none later, because the stacks that it makes may be printed.
 */
const raiseLimit = (): void => {
  if (Error.stackTraceLimit !== 0) return
  Error.stackTraceLimit = RAISED
  outside.nextTick(lowerLimit)
}

/** Replaces the property `Error.prepareStackTrace`, with which a program sets its own format. */
export const fixStacks = (): void => {
  let current: unknown
  Object.defineProperty(Error, 'prepareStackTrace', {
    configurable: true,
    enumerable: true,
    get: () => current,
    set(value: unknown) {
      current = typeof value === 'function' ? withShownSites(value as Prepare) : value
      if (current === value) lowerLimit()
      else raiseLimit()
    },
  })
}
