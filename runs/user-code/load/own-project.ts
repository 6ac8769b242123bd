/** Finds out whether a file is part of the project that uses a copy of locksim. */

import { realpathSync } from 'node:fs'
import { dirname, isAbsolute, join, relative, resolve } from 'node:path'
import { argv } from 'node:process'
import { PACKAGE_FOLDER } from '../../files/version.ts'

/** A copy of locksim that is running. */
interface Copy {
  readonly folder: string
  /** The path of the program, which may be a link in the `node_modules` of a project. */
  readonly program: string
}

const THIS_COPY: Copy = { folder: PACKAGE_FOLDER, program: resolve(argv[1] ?? '') }

const PACKAGES = /[\\/]node_modules(?=[\\/]|$)/

/** The folder whose `node_modules` contains a path; undefined if none does. */
const installedIn = (path: string): string | undefined => {
  const [folder, below] = path.split(PACKAGES)
  return below === undefined ? undefined : folder
}

/** The path without symbolic links; undefined if there is no such file. */
export const realPath = (path: string): string | undefined => {
  try {
    return realpathSync.native(path)
  } catch {
    return undefined
  }
}

const contains = (folder: string | undefined, path: string | undefined): boolean => {
  if (folder === undefined || path === undefined) return false
  const below = relative(folder, path)
  return !/^\.\.(?:[\\/]|$)/.test(below) && !isAbsolute(below)
}

/**
 * Whether a file is part of the project in which a copy of locksim is installed, or of the copy's own checkout. Packages
 * are not. Node's own search for packages is no help, because it also looks in global folders.
 *
 * @param file its real path
 */
export const isOfProject = (file: string, copy: Copy = THIS_COPY): boolean => {
  if (installedIn(file) !== undefined) return false
  const own = realPath(copy.folder)
  if (contains(own, file)) return true
  const home = installedIn(own ?? '')
  const startedFrom = realPath(installedIn(copy.program) ?? copy.program)
  for (let folder = dirname(file); ; folder = dirname(folder)) {
    if (own !== undefined && realPath(join(folder, 'node_modules', 'locksim')) === own) {
      // Many projects can link to a copy that is installed elsewhere, and so can a folder that somebody sends. It only
      // counts if the program was started from there.
      if (home === undefined || contains(home, folder) || contains(folder, startedFrom)) return true
    }
    if (dirname(folder) === folder) return false
  }
}
