/** Says which setting may help a module that does not load. */

import { dirname, resolve } from 'node:path'
import { SimulationError } from '#sim'
import { InputError } from '../../../engine/plan/errors.ts'
import { relativeReference } from '../../../files/module-path.ts'
import { ownImportIn } from '../../../user-code/modules/failed-imports.ts'
import type { FailedImport } from '../../../user-code/modules/failed-imports.ts'
import { isPath } from '../../../user-code/modules/resolve-import.ts'
import { addressFor } from './variable-values.ts'
import { moduleError } from '../../../user-code/modules/module-error.ts'
import type { Loading } from '../builtins/loading.ts'
import { SettingsError } from './early-settings.ts'

/** Environment variables that packages read, but do not need. */
const OPTIONAL =
  /^(?:CI|COLORTERM|DEBUG|FORCE_COLOR|HOME|LANG|NO_COLOR|PATH|TERM|TZ|(?:DOTENV|LC|NODE)_\w+)$/
const NAMES_MAX = 8

/** The words of a text that may be names of environment variables. */
export const variablesIn = (text: string): readonly string[] => [
  ...new Set(text.match(/\b[A-Z][A-Z\d_]+\b/g)),
]

/** The advice if environment variables may be missing: those that the text names, or else those that were read last. */
const envAdvice = (text: string, missing: ReadonlySet<string>): string => {
  // A validator may have copied the environment, so that no read was seen.
  const isRequired = (name: string): boolean =>
    name.includes('_') &&
    !name.startsWith('ERR_') &&
    /required|missing|received undefined/i.test(text)
  const named = variablesIn(text).filter((name) => missing.has(name) || isRequired(name))
  const names =
    named.length > 0 ? named : [...missing].filter((name) => !OPTIONAL.test(name)).slice(-NAMES_MAX)
  const values = names.slice(0, NAMES_MAX).map((name) => `${name}: '${addressFor(name) ?? '…'}'`)
  return names.length === 0
    ? ''
    : `; a simulated process lacks these environment variables: ${names.join(', ')}. If the code needs them, set them in the module: \`export const locksim = { env: { ${values.join(', ')} } }\``
}

/** The key in the mocks of a module for an import of any file. */
export const mockKeyOf = ({ id, from }: FailedImport, module: string): string =>
  isPath(id) ? relativeReference(resolve(dirname(from), id), dirname(module)) : id

/** The errors for calls that were refused inside of a package. They have this advice already. */
export const packageRefusals = new WeakSet<object>()

/** The advice to replace an import. What the module itself imports is most likely the lock or its client. */
export const mockAdvice = (failed: FailedImport | undefined, module: string): string => {
  if (failed === undefined || failed.from === module) return ''
  const key = mockKeyOf(failed, module)
  return `. If the lock does not need "${key}", replace it in the module: \`export const locksim = { mocks: { '${key}': 'stub' } }\``
}

/** Why a module did not load in a simulated process, and what it did before. */
export interface LoadFailure extends Loading {
  readonly error: unknown
  /** The imports that led to the error, the innermost first. */
  readonly imports: readonly FailedImport[]
  /** Whether the lock is known to need what failed, so that a stub would not help. */
  readonly isNeeded?: boolean
}

/** The error for the user, with that advice. */
export const loadError = (path: string, file: string, failure: LoadFailure): InputError => {
  const { error, imports, isNeeded = false, missing } = failure
  if (error instanceof SettingsError)
    return new InputError(`${path}: ${error.message}`, { code: 'bad-setup' })
  return moduleError(path, file, error, {
    ...failure,
    mock:
      isNeeded || packageRefusals.has(error as object)
        ? ''
        : mockAdvice(ownImportIn(imports), file),
    envAdviceFor: error instanceof SimulationError ? undefined : (text) => envAdvice(text, missing),
  })
}
