/** Imports a user's module, with Node if possible, otherwise with jiti. In both cases its `locksim` is this copy. */

import { existsSync, realpathSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, extname, join } from 'node:path'
import { performance } from 'node:perf_hooks'
import { features } from 'node:process'
import { setTimeout } from 'node:timers/promises'
import { pathToFileURL } from 'node:url'
import { isNativeError } from 'node:util/types'
import { InputError } from '../../engine/plan/errors.ts'
import { createJiti } from '../../files/jiti.ts'
import { readManifest } from '../../files/manifest.ts'
import { readCode } from '../../files/read-text.ts'
import { transformCacheOf } from '../../files/cache.ts'
import { VERSION } from '../../files/version.ts'
import { copiesOfLocksim } from './copies.ts'
import { moduleError } from '../modules/module-error.ts'

const LOADING_MS_MAX = 30_000
/** Share of a period in which an idle thread may work. */
const IDLE = 0.1

const manifestOf = (from: string): string | undefined => {
  try {
    return realpathSync(createRequire(from).resolve('locksim/package.json'))
  } catch {
    return undefined
  }
}

/** Whether Node would resolve `locksim` in a module to this copy. */
const findsThisCopy = (file: string): boolean => manifestOf(file) === manifestOf(import.meta.url)

/** Whether Node knows the type of the module. If it has to guess, it prints a warning. */
const isTyped = (file: string): boolean => {
  if (/^\.[cm]/i.test(extname(file))) return true
  for (let folder = dirname(file); ; folder = dirname(folder)) {
    const manifest = join(folder, 'package.json')
    if (existsSync(manifest)) {
      try {
        return Object.hasOwn(readManifest(manifest), 'type')
      } catch {
        return false
      }
    }
    if (dirname(folder) === folder) return false
  }
}

/** Missing in the types of the oldest supported version of Node. */
const stripsTypes = Boolean((features as { readonly typescript?: unknown }).typescript)

const isNodes = (file: string): boolean =>
  (/^\.[cm]?js$/i.test(extname(file)) || (stripsTypes && /^\.[cm]?ts$/i.test(extname(file)))) &&
  findsThisCopy(file) &&
  isTyped(file)

/** Whether Node cannot load such a module: it has an `enum`, a type imported as a value, or a `.js` that is a `.ts`. */
const isBeyondNode = (error: unknown): boolean =>
  isNativeError(error) &&
  (error.name === 'SyntaxError' || String((error as NodeJS.ErrnoException).code).startsWith('ERR_'))

const importByJiti = async (file: string): Promise<unknown> => {
  // It is slow to load, and most runs do not need it.
  const locksim = await import('locksim')
  const jiti = createJiti(import.meta.url, {
    virtualModules: { locksim },
    // A run uses these exports thousands of times, so a proxy would be slow.
    interopDefault: false,
    fsCache: transformCacheOf('models'),
  })
  // Otherwise jiti would first let Node import an ES module, with the copy of locksim that is installed there.
  const source = readCode(file)
  return jiti.evalModule(source, { filename: file, async: true, forceTranspile: true })
}

const importAnyhow = async (file: string): Promise<unknown> => {
  if (!isNodes(file)) return importByJiti(file)
  try {
    return (await import(pathToFileURL(file).href)) as unknown
  } catch (error) {
    if (!isBeyondNode(error)) throw error
    return importByJiti(file)
  }
}

/** Refuses a module that has loaded another copy of locksim, for example from its own `node_modules`. */
const refuseOtherCopies = (path: string, before: ReadonlyMap<string, string>): void => {
  for (const [where, version] of copiesOfLocksim()) {
    if (before.has(where)) continue
    throw new InputError(
      `${path}: it imports a second copy of locksim (${version}, at ${where}); a lock can only be run by the copy that it imports, and this is ${VERSION}. \`npm ls locksim\` shows which packages need which version`,
    )
  }
}

/** Waits for a period in which this thread is idle. On a busy machine loading takes long, but the thread is not idle. */
const untilIdle = async (
  periodMs: number,
  options: { readonly signal: AbortSignal },
): Promise<void> => {
  for (let before = performance.eventLoopUtilization(); ;) {
    await setTimeout(periodMs, undefined, options)
    const now = performance.eventLoopUtilization()
    if (performance.eventLoopUtilization(now, before).utilization < IDLE) return
    before = now
  }
}

/**
 * Imports a module: `path` is as the user wrote it, `file` is the absolute path.
 *
 * @throws InputError for any failure, because the user has to fix it
 */
export const importModule = async (
  path: string,
  file: string,
  limitMs = LOADING_MS_MAX,
): Promise<unknown> => {
  const before = copiesOfLocksim()
  const loaded = new AbortController()
  // Without a timer Node would exit silently if only the module is left to wait for.
  const late = untilIdle(limitMs, loaded).then(() => {
    throw new InputError(
      `${path}: it has not finished loading after ${limitMs / 1_000} s; is there a top-level \`await\` that never resolves?`,
    )
  })
  try {
    return await Promise.race([importAnyhow(file), late])
  } catch (error) {
    throw moduleError(path, file, error)
  } finally {
    loaded.abort()
    late.catch(() => undefined)
    refuseOtherCopies(path, before)
  }
}
