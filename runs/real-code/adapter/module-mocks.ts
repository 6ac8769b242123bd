/** Refuses `env` and `mocks` of a module if they have no effect. */

import { readCode } from '../../files/read-text.ts'
import { wasReadEarly } from '../node/loader/early-settings.ts'
import { EARLY_SETTINGS } from '../node/loader/hoist-settings.ts'
import { importsIn } from '../../user-code/modules/imports-in.ts'
import type { Loader } from '../node/loader/modules.ts'
import { isPackageFile } from '../../user-code/modules/package-file.ts'
import { findImport, isPath } from '../../user-code/modules/resolve-import.ts'
import { didYouMean, InputError } from '../../engine/plan/errors.ts'
import { lineFor } from './module-exports.ts'

/** A function may import a key later, so the sources are searched for those that loading has not used. */
const refuseUnused = (path: string, loader: Loader): void => {
  const mocks = loader.mocks()
  const unused = new Set(mocks?.unused)
  if (mocks === undefined || unused.size === 0) return
  const mayImport = (file: string): boolean =>
    !isPackageFile(file) || [...unused].some((key) => readCode(file).includes(key))
  const files = new Set(loader.files().filter(mayImport))
  const ids = new Set<string>()
  for (const file of files) {
    for (const { id } of importsIn(file)) {
      const key = mocks.keyFor(id, file)
      if (key !== undefined && unused.delete(key) && unused.size === 0) return
      const found = key === undefined ? findImport(id, file, true) : undefined
      if (found !== undefined && !isPackageFile(found)) files.add(found)
      if (!unused.has(id)) ids.add(id)
    }
  }
  const [key = ''] = unused
  const start = isPath(key) ? ' A path starts at the folder of the module.' : ''
  throw new InputError(
    `${path}: locksim.mocks: nothing imports "${key}"${didYouMean(key, [...ids])}\nCorrect the key, or remove it.${start}`,
  )
}

/** @throws InputError if a setting came too late for the imports, or a mock replaces nothing */
export const checkEarlySettings = (path: string, settings: unknown, loader: Loader): void => {
  for (const name of EARLY_SETTINGS) {
    const value: unknown = Reflect.get(Object(settings) as object, name)
    if (value !== undefined && !wasReadEarly(value))
      throw new InputError(
        `${path}: locksim.${name} is needed before the imports run; write it directly in a statement of the module: ${lineFor(`${name}: { … }`)}, or \`exports.locksim = …\``,
      )
  }
  refuseUnused(path, loader)
}
