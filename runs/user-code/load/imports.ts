/** Finds the files of a lock without running it: its module, what that imports, and what it has read. */

import { isBuiltin } from 'node:module'
import { basename, dirname, sep } from 'node:path'
import { isOwnCode } from '../../files/version.ts'
import { isPackageFile, packageNameOf } from '../modules/package-file.ts'
import { packageOf, resolveImport } from '../modules/resolve-import.ts'
import { importsIn } from './source-imports.ts'

const SOURCE = /\.[cm]?[jt]sx?$/i
const PACKAGES = `${sep}node_modules${sep}`
const OWN = /^locksim(?:\/|$)/

const resolved = (id: string, from: string, isImport: boolean): string | undefined => {
  if (isBuiltin(id) || OWN.test(id)) return undefined
  try {
    return resolveImport(id, from, isImport)
  } catch {
    // Not installed.
    return undefined
  }
}

/** The files that a module imports, directly or not, beginning with itself. Of a package only the imported file. */
const importedFrom = (module: string): readonly string[] => {
  const files = new Set([module])
  // Also visits the files that are added meanwhile.
  for (const file of files) {
    if (!SOURCE.test(file) || file.includes(PACKAGES)) continue
    for (const { id, kind } of importsIn(file)) {
      const found = resolved(id, file, kind !== 'require')
      if (found !== undefined) files.add(found)
    }
  }
  return [...files]
}

/** The code that belongs to a file. */
interface Imports {
  /** The file, and the source files of its project or package that it imports, directly or not. */
  readonly files: readonly string[]
  /** The names of the packages that these import, even if only for types, and whether they are installed or not. */
  readonly packages: readonly string[]
}

/** Follows the imports of a file, which may belong to a package, but not those of the files that `isLeaf` selects. */
export const importsOf = (entry: string, isLeaf?: (file: string) => boolean): Imports => {
  const files = new Set([entry])
  const packages = new Set<string>()
  for (const file of files) {
    if (isOwnCode(file) || isLeaf?.(file) === true) continue
    for (const { id, kind } of importsIn(file)) {
      const found = resolved(id, file, kind !== 'require')
      const isRelative = id.startsWith('.')
      if (!isRelative && !isBuiltin(id)) packages.add(packageNameOf(id))
      const isOwn = found !== undefined && (isRelative || !isPackageFile(found))
      if (isOwn && SOURCE.test(found)) files.add(found)
    }
  }
  return { files: [...files], packages: [...packages] }
}

/**
 * The files that determine what a lock does.
 *
 * @param read all files that were read while it was loaded
 */
export const filesBehind = (module: string, read: ReadonlySet<string>): readonly string[] => {
  const imported = importedFrom(module)
  const projects = new Set(
    imported
      .filter((file) => !file.includes(PACKAGES))
      .map((file) => packageOf(dirname(file)).folder + sep),
  )
  const isData = (file: string): boolean =>
    !file.includes(PACKAGES) &&
    // locksim loads parts of itself for the first module.
    !isOwnCode(file) &&
    // Read for every module, to learn its type.
    basename(file) !== 'package.json' &&
    [...projects].some((folder) => file.startsWith(folder))
  return [...new Set([...imported, ...[...read].filter(isData)])]
}
