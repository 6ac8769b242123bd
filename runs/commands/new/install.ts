/** How to install locksim into a project. All that is printed and documented about it follows from here. */

import { resolve, sep } from 'node:path'
import { manifestOfProject } from '../../files/manifest.ts'
import { PACKAGE_FOLDER, VERSION } from '../../files/version.ts'
import { shellWord } from '../../engine/plan/shell.ts'

/** Whether the npm registry has locksim. Until then `npm install locksim` fails, or installs a package of somebody else. */
const IS_PUBLISHED: boolean = false

const TARBALL = `./locksim-${VERSION}.tgz`

/** Commands for the folder of a project, next to a clone of locksim, that install these packages as well. */
export const installCommands = (others: readonly string[] = []): readonly string[] => {
  const install = (locksim: string) => ['npm install -D', locksim, ...others].join(' ')
  return IS_PUBLISHED ? [install('locksim')] : ['npm pack --quiet ../locksim', install(TARBALL)]
}

/** What a repository needs so that CI can install locksim. */
interface CiInstall {
  /** The commands that make it a dependency; none if it is one that CI can get. */
  readonly commands: readonly string[]
  /** The tarball to commit, if any. */
  readonly tarball?: string
}

/**
 * Looks for locksim among the dependencies. A tarball or a clone outside of the repository does not count.
 *
 * @param folders the current folder and those above it, up to the root of the repository
 * @param add the command that adds a package
 */
export const installForCi = (folders: readonly string[], add: string): CiInstall => {
  for (const folder of folders) {
    const { name, dependencies, devDependencies } = manifestOfProject(folder)
    if (name === 'locksim') return { commands: [] }
    const wanted = { ...dependencies, ...devDependencies }['locksim']
    if (wanted === undefined) continue
    const [, local] = /^(?:file:|link:|(?=[./]))(.+)$/.exec(wanted) ?? []
    if (local === undefined) return { commands: [] }
    const path = resolve(folder, local)
    if (!folders.some((one) => path.startsWith(one + sep))) break
    return { commands: [], ...(path.endsWith('.tgz') ? { tarball: path } : {}) }
  }
  if (IS_PUBLISHED) return { commands: [`${add} locksim`] }
  // The copy that is running is built already, and an installed one has no scripts.
  const pack = `npm pack --quiet --ignore-scripts ${shellWord(PACKAGE_FOLDER)}`
  return { commands: [pack, `${add} ${TARBALL}`], tarball: resolve(TARBALL) }
}
