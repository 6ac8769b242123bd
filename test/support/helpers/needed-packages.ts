/** Finds out which installed packages others need, to copy them to another folder. */

import { existsSync, readFileSync } from 'node:fs'
import { dirname, join, sep } from 'node:path'
import { PACKAGE_FOLDER } from '../../../runs/files/version.ts'

interface Manifest {
  readonly dependencies?: Readonly<Record<string, string>>
}

const manifestIn = (folder: string): Manifest =>
  JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as Manifest

const SHARED = join(PACKAGE_FOLDER, 'node_modules')

/** The copy of a package inside of the package in `folder`, or of one that contains it. */
const nestedCopy = (folder: string, name: string): string | undefined => {
  if (!folder.startsWith(SHARED + sep)) return undefined
  const own = join(folder, 'node_modules', name)
  return existsSync(own) ? own : nestedCopy(dirname(folder), name)
}

/** The packages that a package needs, directly or indirectly, from the `node_modules` of this repository. */
export const neededBy = (top: string): ReadonlySet<string> => {
  const shared = new Set<string>()
  const folders = new Set([top])
  for (const folder of folders) {
    for (const name of Object.keys(manifestIn(folder).dependencies ?? {})) {
      // A nested package is copied with the package that contains it.
      const nested = nestedCopy(folder, name)
      if (nested === undefined) shared.add(name)
      folders.add(nested ?? join(SHARED, name))
    }
  }
  return shared
}
