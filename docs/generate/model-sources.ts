/** The source files of the built-in models, as the manual links to them. */

import { relative } from 'node:path'
import { PACKAGE_FOLDER } from '../../runs/files/version.ts'
import { builtInSource } from '../../runs/user-code/modules/lock-lines.ts'

/** The path in the package for the name of a file: `algorithms/redis/redlock.ts` for `redlock.ts`. */
export const modelSource = (file: string): string | undefined => {
  const path = builtInSource(file)
  return path && relative(PACKAGE_FOLDER, path).replaceAll('\\', '/')
}
