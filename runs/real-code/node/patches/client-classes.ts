/** Builds the classes with the commands of `redis` 5 and 6 once per thread, because each takes longer than a run. */

import { replaceMethod } from './library-patch.ts'
import type { LibraryExports, LibraryPatches, LibraryMethod } from './library-patch.ts'

/** The options of a client from which the library builds its class. */
interface ClassOptions {
  readonly RESP?: unknown
  readonly unstableResp3?: unknown
  readonly modules?: Readonly<Record<string, object>> | null
}

/** The argument of `attachConfig`, which returns a subclass with methods for commands, modules, functions and scripts. */
interface ClassRecipe {
  readonly BaseClass: object
  readonly config?: ClassOptions | null
}

/** Most classes to keep for one base class. A program needs one for each protocol and set of modules that it uses. */
const CLASSES_MAX = 8

/** The modules that come with `redis`, each with a number. Other modules are code of one process. */
const bundled = new WeakMap<object, number>()
let bundledCount = 0

const addBundled = (module: object | undefined): void => {
  if (module !== undefined) bundled.set(module, bundledCount++)
}

/**
 * Gives each client an almost empty subclass of a shared class. The shared one is built from the protocol and the bundled
 * modules only. The subclass gets the program's own modules, functions and scripts, and any patches that it makes.
 */
const withSharedBase = (attach: LibraryMethod): LibraryMethod => {
  const bases = new WeakMap<object, Map<string, unknown>>()
  return (given) => {
    const recipe = given as ClassRecipe
    const { BaseClass, config } = recipe
    const { RESP, unstableResp3 } = config ?? {}
    const modules = Object.entries(config?.modules ?? {})
    const shared = modules.filter(([, module]) => bundled.has(module))
    const own = modules.filter(([, module]) => !bundled.has(module))
    const names = shared.map(([name, module]) => [name, bundled.get(module)])
    const key = JSON.stringify([RESP, Boolean(unstableResp3), names])
    const known = bases.get(BaseClass) ?? new Map<string, unknown>()
    bases.set(BaseClass, known)
    if (!known.has(key)) {
      if (known.size === CLASSES_MAX) known.clear()
      const options = { RESP, unstableResp3, modules: Object.fromEntries(shared) }
      known.set(key, attach({ ...recipe, config: options }))
    }
    const options: unknown = Object.create(config ?? null, {
      modules: { value: Object.fromEntries(own) },
    })
    return attach({ ...recipe, BaseClass: known.get(key), commands: {}, config: options })
  }
}

const ofModule = (exports: LibraryExports): void => addBundled(exports['default'])

/** The patches that share the classes. */
export const CLIENT_CLASSES: LibraryPatches = {
  '@redis/client/dist/lib/commander.js': (exports) =>
    replaceMethod(exports, 'attachConfig', withSharedBase),
  // The library's own cache compares options as JSON, so it would give a process the scripts of another one.
  '@redis/client/dist/lib/single-entry-cache.js': ({ default: Cache }) => {
    for (const name of ['get', 'set']) replaceMethod(Cache?.prototype, name, () => () => undefined)
  },
  '@redis/bloom/dist/lib/index.js': (exports) =>
    Object.values<object>(exports['default'] ?? {}).forEach(addBundled),
  '@redis/json/dist/lib/index.js': ofModule,
  '@redis/search/dist/lib/index.js': ofModule,
  '@redis/time-series/dist/lib/index.js': ofModule,
}
