/** Decides whether a user's file is a model, real code, or a file of an application. */

import { existsSync } from 'node:fs'
import { parseFile } from '../../files/syntax-tree.ts'
import { isOwnCode } from '../../files/version.ts'
import { InputError } from '../../engine/plan/errors.ts'
import { commandLine } from '../../engine/plan/repeat.ts'
import { looksLikeAlgorithm } from './check-shape.ts'
import { definesModel, importsLocksim, isRealCode } from './real-code.ts'
import { needsLocksim } from './client-import.ts'
import { openDoor } from './door.ts'

/** A file that locksim cannot run as it is. */
interface ApplicationFile {
  /** Its exports that are plain objects with the functions of a lock. */
  readonly locks: readonly string[]
  /** Why it did not load in a simulated process. */
  readonly problem?: string
}

type ModuleKind = 'model' | 'real code' | ApplicationFile

/** Whether its imports lead to a model, and to no client of a store but those that the model imports. */
const isModelByImports = async (file: string): Promise<boolean> => {
  if (definesModel(file)) return true
  const { importsOf } = await import('./imports.ts')
  const { hasBackendClient } = await import('./backend-clients.ts')
  const { files, packages } = importsOf(file, definesModel)
  const hasModel =
    files.some((one) => isOwnCode(one) || importsLocksim(one) || definesModel(one)) ||
    packages.some((name) => name !== 'locksim' && needsLocksim(name, file))
  return hasModel && !hasBackendClient(file, packages)
}

/** Objects of applications have `acquire` and `release`, too. */
const isModel = (value: unknown): boolean =>
  looksLikeAlgorithm(value) && 'claims' in value && 'needs' in value

/** The methods of an instance rarely take the arguments that locksim passes. */
const isPlainObject = (value: unknown): boolean => (value as object).constructor?.name === 'Object'

const kindByExports = async (path: string, file: string): Promise<'model' | ApplicationFile> => {
  const { exportsOf, locksIn, secretsOf } = await openDoor()
  const locksim = await import('locksim')
  try {
    const exports = exportsOf(path, file, new Map([['locksim', locksim]]))
    if ([exports, ...Object.values(exports)].some(isModel)) return 'model'
    return { locks: locksIn(exports).filter((name) => isPlainObject(exports[name])) }
  } catch (error) {
    if (!(error instanceof InputError)) throw error
    return { locks: [], problem: secretsOf(file).mask(error.message) }
  }
}

/**
 * What a file is, or one of its exports. A model is imported on the real machine, so that answer needs evidence. Any other file may connect
 * to real servers while it is loaded, and is only looked at in a simulated process. `path` is as the user wrote it.
 */
export const kindOfModule = async (
  path: string,
  file: string,
  exportName?: string,
): Promise<ModuleKind> => {
  if (isRealCode(file)) return 'real code'
  if (await isModelByImports(file)) return 'model'
  // A syntax error hides its exports. The simulated process reports the line.
  if (/\.[cm]?[jt]sx?$/i.test(file) && parseFile(file) === undefined) return 'real code'
  const kind = await kindByExports(path, file)
  return kind !== 'model' && kind.locks.some((name) => name === exportName) ? 'real code' : kind
}

/** The error for a file of an application, with the command that was probably meant. */
export const applicationError = (path: string, { locks, problem }: ApplicationFile): InputError => {
  const beside = ['ts', 'mts', 'mjs', 'js']
    .map((extension) => `${path.replace(/\.\w+$/, '')}.sim.${extension}`)
    .filter((name) => existsSync(name))
  const meant = [...beside, ...locks.map((name) => `${path}#${name}`)]
  return new InputError(
    [
      `${path} is not a module for locksim${meant.length === 0 ? '' : `; did you mean ${meant.join(' or ')}?`}`,
      `to write one for its lock: ${commandLine(['new', '--real', path])}`,
      `to check the data that one of its functions changes: ${commandLine(['new', '--job', `${path}#myFunction`])}`,
      ...(problem === undefined
        ? []
        : [
            `it did not load in a simulated process: ${problem}`,
            'only models are loaded on the real machine',
          ]),
    ].join('\n'),
  )
}
