/** Loads locks by reference: built-in ones by name, a user's own by the path of a module. */

import { existsSync, statSync } from 'node:fs'
import type { Stats } from 'node:fs'
import { resolve } from 'node:path'
import { algorithms } from '#algorithms'
import type { AnyAlgorithm } from '#algorithms'
import { InputError } from '../../engine/plan/errors.ts'
import { algorithmNamed } from '../../engine/plan/resolve.ts'
import { fileError } from '../../files/text-file.ts'
import './node-host.ts'
import { chooseExport } from './choose.ts'
import { importModule } from './import.ts'
import { observeStop } from './observe-stop.ts'
import { applicationError, kindOfModule } from './module-kind.ts'
import { isPathReference, splitReference } from '../../engine/plan/reference.ts'
import { loadedAlgorithm, remember } from '../../engine/plan/loaded.ts'
import { whileReading } from '../traps/traps.ts'
import { checkAlgorithm } from './check-shape.ts'
import { refuseClientImport } from './client-import.ts'
import { openDoor } from './door.ts'

const EXTENSIONS = ['.ts', '.mts', '.js', '.mjs', '.cts', '.cjs']

/** A module of a user. */
interface ImportedModule {
  readonly exports: Promise<unknown>
  /** Files that were read while it was loaded. */
  readonly read: ReadonlySet<string>
}

/** Each module is imported only once. */
const modules = new Map<string, ImportedModule>()

const importOnce = (path: string, file: string): ImportedModule => {
  const known = modules.get(file)
  if (known !== undefined) return known
  const read = new Set<string>()
  const imported = { exports: whileReading(() => importModule(path, file), read), read }
  modules.set(file, imported)
  return imported
}

/** The files that were read while models were loaded. A file that two of them import reads only for the first. */
export const readByModels = (): readonly string[] =>
  [...modules.values()].flatMap(({ read }) => [...read])

/** A hint if the file exists with an extension: ` (did you mean ./my-lock.ts?)`. */
export const fileHint = (path: string): string => {
  const found = EXTENSIONS.map((extension) => `${path}${extension}`).find((name) =>
    existsSync(name),
  )
  if (found === undefined) return ''
  return ` (did you mean ${/^\.{0,2}[/\\]/.test(found) ? found : `./${found}`}?)`
}

/**
 * Checks that a file exists.
 *
 * @throws InputError
 */
export const refuseMissing = (path: string, file: string): void => {
  let status: Stats | undefined
  try {
    status = statSync(file, { throwIfNoEntry: false })
  } catch (error) {
    throw fileError('load', path, error)
  }
  if (status === undefined) {
    throw new InputError(`cannot load ${path}: there is no such file${fileHint(path)}`)
  }
  if (!status.isFile()) throw new InputError(`cannot load ${path}: it is not a file`)
}

const findFiles = async (
  file: string,
  read: ReadonlySet<string> = new Set(),
): Promise<readonly string[]> => {
  // Loaded on demand, because few commands need it.
  const { filesBehind } = await import('./imports.ts')
  return filesBehind(file, read)
}

const loadModule = async (reference: string): Promise<AnyAlgorithm> => {
  const known = loadedAlgorithm(reference)
  if (known !== undefined) return known
  const { path, exportName } = splitReference(reference)
  const file = resolve(path)
  refuseMissing(path, file)
  const kind = await kindOfModule(path, file, exportName)
  if (typeof kind === 'object') throw applicationError(path, kind)
  if (kind === 'real code') {
    const { explainingBackends, loadRealLock } = await openDoor()
    const { lock, files } = explainingBackends(path, file, () =>
      loadRealLock(path, file, exportName),
    )
    // It may import more, but only in rare cases.
    const findAll = async () => [...new Set([...files, ...(await findFiles(file))])]
    remember(reference, lock, findAll)
    return lock
  }
  await refuseClientImport(path, file)
  const { exports, read } = importOnce(path, file)
  const chosen = chooseExport(await exports, path, exportName)
  const algorithm = checkAlgorithm(chosen, reference)
  await observeStop(algorithm, file, () => findFiles(file))
  remember(reference, algorithm, () => findFiles(file, read))
  return algorithm
}

const named = (name: string): AnyAlgorithm => {
  const isKnown = algorithms.some((algorithm) => algorithm.name === name)
  const hint = isKnown ? '' : fileHint(name)
  if (hint !== '') throw new InputError(`there is no lock "${name}"${hint}`)
  return algorithmNamed(name)
}

/**
 * Loads the locks of these references, each the name of a built-in lock or the path of a module that exports one:
 * `./my-lock.ts`, `../locks.js#second`. Afterwards `algorithmNamed` and plans find them too, in this thread. This runs the
 * modules, so do not pass a path from a file that you do not trust.
 *
 * @throws InputError when there is no such lock or file, when the module cannot be loaded, or exports no lock
 */
export const loadAlgorithms = async (
  references: readonly string[],
): Promise<readonly AnyAlgorithm[]> => {
  const locks: AnyAlgorithm[] = []
  // One after the other, so that the first of several errors is reported.
  for (const reference of references) {
    locks.push(isPathReference(reference) ? await loadModule(reference) : named(reference))
  }
  return locks
}
