/** How to install locksim into a project. All that is printed and documented about it follows from here. */

import { resolve } from 'node:path'
import { manifestOfProject } from '../files/manifest.ts'
import { VERSION } from '../files/version.ts'

/** Whether the npm registry has locksim. Until then `npm install locksim` fails, or installs a package of somebody else. */
const IS_PUBLISHED: boolean = false

/** Commands for the folder of a project, next to a clone of locksim, that install these packages as well. */
export const installCommands = (others: readonly string[] = []): readonly string[] => {
  const install = (locksim: string) => ['npm install -D', locksim, ...others].join(' ')
  return IS_PUBLISHED
    ? [install('locksim')]
    : ['npm pack --quiet ../locksim', install(`./locksim-${VERSION}.tgz`)]
}

/** The tarball from which a project has installed locksim, which CI needs too; undefined if it has it from elsewhere. */
export const tarballOf = (project: string): string | undefined => {
  const { dependencies, devDependencies } = manifestOfProject(project)
  const wanted = { ...dependencies, ...devDependencies }['locksim'] ?? ''
  const [, path] = /^file:(.+\.tgz)$/.exec(wanted) ?? []
  return path === undefined ? undefined : resolve(project, path)
}
