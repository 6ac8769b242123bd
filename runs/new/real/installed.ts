/** Finds the packages that are installed in a project. */

import { existsSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { manifestOfProject, readManifest } from '../../files/manifest.ts'
import type { ClientLibrary, LibraryName } from './text.ts'

/** The version of a package that modules in this folder import; undefined if it is not installed. */
export const installedVersion = (name: string, folder: string): string | undefined => {
  for (let at = resolve(folder); ; at = dirname(at)) {
    const manifest = join(at, 'node_modules', name, 'package.json')
    if (existsSync(manifest)) {
      return readManifest(manifest).version
    }
    if (dirname(at) === at) return undefined
  }
}

/** Whether the code of a project can import a package, or can after `npm install`. */
export const isInstalled = (name: string, project: string): boolean => {
  if (installedVersion(name, project) !== undefined) return true
  const { name: own, dependencies, devDependencies } = manifestOfProject(project)
  return own === name || Object.hasOwn({ ...dependencies, ...devDependencies }, name)
}

/** The first of these client libraries that is installed. */
export const installedLibrary = (
  libraries: readonly LibraryName[],
  folder: string,
): ClientLibrary | undefined => {
  for (const library of libraries) {
    const version = installedVersion(library, folder)
    if (version === undefined) continue
    // Version 5 and later have a named export.
    return library === 'ioredis' && Number.parseInt(version) < 5 ? 'ioredis 4' : library
  }
  return undefined
}
