/** Says which setting may help a module that does not load. */

import { dirname, resolve } from 'node:path'
import { relativeReference } from '../../../files/module-path.ts'
import type { FailedImport } from '../../../user-code/modules/failed-imports.ts'
import { isPackageFile } from '../../../user-code/modules/package-file.ts'
import { isPath } from '../../../user-code/modules/resolve-import.ts'
import { addressFor } from './variable-values.ts'

/** Environment variables that packages read, but do not need. */
const OPTIONAL =
  /^(?:CI|COLORTERM|DEBUG|FORCE_COLOR|HOME|LANG|NO_COLOR|PATH|TERM|TZ|(?:DOTENV|LC|NODE)_\w+)$/
const NAMES_MAX = 8

/** The words of a text that may be names of environment variables. */
export const variablesIn = (text: string): readonly string[] => [
  ...new Set(text.match(/\b[A-Z][A-Z\d_]+\b/g)),
]

/** The advice if environment variables may be missing: those that the text names, or else those that were read last. */
export const envAdvice = (text: string, missing: ReadonlySet<string>): string => {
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

/** The innermost of these imports that the user has written. */
export const ownImportIn = (imports: readonly FailedImport[]): FailedImport | undefined =>
  imports.find(({ from }) => !isPackageFile(from))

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
