/** Finds the packages that are installed in a project. */

import { installedManifest, manifestOfProject } from '../../files/manifest.ts'

/** The version of a package that modules in this folder import; undefined if it is not installed. */
export const installedVersion = (name: string, folder: string): string | undefined =>
  installedManifest(name, folder)?.version?.replace(/^v/, '')

/** Whether the code of a project can import a package, or can after `npm install`. */
export const isInstalled = (name: string, project: string): boolean => {
  if (installedVersion(name, project) !== undefined) return true
  const { name: own, dependencies, devDependencies } = manifestOfProject(project)
  return own === name || Object.hasOwn({ ...dependencies, ...devDependencies }, name)
}
