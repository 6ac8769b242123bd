/** The mocks of one process: which imports they replace, and with what. */

import { isBuiltin } from 'node:module'
import { dirname } from 'node:path'
import { isNativeError } from 'node:util/types'
import { SettingsError } from './early-settings.ts'
import type { Mock } from './early-settings.ts'
import type { FailedImports } from '../../../user-code/modules/failed-imports.ts'
import { isPackageFile, packageNameOf } from '../../../user-code/modules/package-file.ts'
import { findImport, isPath, pathsMeant } from '../../../user-code/modules/resolve-import.ts'

const withoutEnding = (path: string): string =>
  path.replace(/(?:[\\/]index)?(?:\.[cm]?[jt]sx?)?$/, '')

const findTargets = (id: string, from: string): readonly string[] => {
  if (isBuiltin(id)) return [`node:${id.replace(/^node:/, '')}`]
  const file = findImport(id, from, false) ?? findImport(id, from, true)
  const name = isPath(id) ? [] : [id]
  if (file === undefined) return [...name, ...pathsMeant(id, from).map(withoutEnding)]
  // An alias may mean another file in each package of a monorepo.
  return isPackageFile(file) ? [...name, file] : [file]
}

const targets = new Map<string, readonly string[]>()

/** What an import stands for, even if it does not exist. Two imports mean the same if they share an entry. */
const targetsOf = (id: string, from: string): readonly string[] => {
  const key = `${dirname(from)}\n${id}`
  const found = targets.get(key) ?? findTargets(id, from)
  targets.set(key, found)
  return found
}

/** The errors of a function that uses an import or a variable too early. */
const TOO_EARLY = /before initialization|Cannot read properties of undefined/

export class Mocks {
  /** The module that has declared them. */
  readonly module: string
  private readonly mocks: Readonly<Record<string, Mock>>
  private readonly stub: (name: string) => unknown
  private readonly keys = new Map<string, string>()
  private readonly made = new Map<string, unknown>()
  private readonly running: string[] = []
  private readonly failed: FailedImports

  constructor(module: string, mocks: Mocks['mocks'], stub: Mocks['stub'], failed: FailedImports) {
    this.module = module
    this.mocks = mocks
    this.stub = stub
    this.failed = failed
    for (const key of Object.keys(mocks)) {
      for (const target of targetsOf(key, module)) {
        const other = this.keys.get(target) ?? key
        if (mocks[other] !== mocks[key])
          throw new SettingsError(
            `locksim.mocks: "${other}" and "${key}" are the same module; remove one`,
          )
        this.keys.set(target, other)
      }
    }
  }

  /** The keys that were not imported so far. */
  get unused(): readonly string[] {
    return [...new Set(this.keys.values())].filter((key) => !this.made.has(key))
  }

  /** The key that replaces an import, if any. The stub of a package also replaces the paths in it. */
  keyFor(id: string, from: string): string | undefined {
    const [key] = targetsOf(id, from).flatMap((target) => this.keys.get(target) ?? [])
    // A function may require the original of what it replaces.
    if (key !== undefined)
      return from === this.module && this.running.at(-1) === key ? undefined : key
    const whole = this.keys.get(packageNameOf(id))
    return whole !== undefined && this.mocks[whole] === 'stub' ? whole : undefined
  }

  exportsOf(key: string): unknown {
    const mock = this.mocks[key] as Mock
    if (!this.made.has(key))
      this.made.set(key, mock === 'stub' ? this.stub(key) : this.resultOf(key, mock))
    return this.made.get(key)
  }

  private resultOf(key: string, factory: () => unknown): object {
    const name = `locksim.mocks['${key}']`
    let result: unknown
    this.running.push(key)
    try {
      result = factory()
    } catch (error) {
      const isOfImport = this.failed.behind(error).length > 0
      if (isOfImport || !isNativeError(error) || !TOO_EARLY.test(error.message)) throw error
      throw new SettingsError(
        `${name} threw: ${error.message}. It runs when "${key}" is first imported, so it can use only what the module has imported before; create other values inside the function`,
      )
    } finally {
      this.running.pop()
    }
    const exports = Object(result) as { readonly then?: unknown }
    if (exports !== result || typeof exports.then === 'function')
      throw new SettingsError(
        `${name} returned ${exports === result ? 'a promise' : String(result)}; it must return the exports, as in \`() => ({ logger: console })\``,
      )
    if (!('default' in exports) || '__esModule' in exports) return exports
    // Compiled imports read `default` only from an object with this mark.
    return Object.create(Object.getPrototypeOf(exports) as object | null, {
      ...Object.getOwnPropertyDescriptors(exports),
      __esModule: { value: true },
    }) as object
  }
}
